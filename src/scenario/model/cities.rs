//! The cities in which the big clouds have regions, so that a site can get real coordinates from a familiar name.
//!
//! Regions and their cities are those that the providers name: Amazon in *AWS Regions* (docs.aws.amazon.com), Google in
//! *Regions and zones* (cloud.google.com/compute/docs/regions-zones), Microsoft in the answer of `az account
//! list-locations`. Where they name only a state or a country, it is the city that the machines are said to be near. A place is
//! the middle of the city, to a tenth of a degree: 11 km, or 0.06 ms.

use netsplit_sim::sites::{Coordinates, Site};

/// How many times as long a round trip between two regions typically takes as light in a straight fibre: the median over
/// 22 pairs in Microsoft's *Azure network round-trip latency statistics*, which range from 1.3 to 4.3.
pub const TYPICAL_STRETCH: f64 = 1.7;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct City {
    /// Such as `São Paulo`.
    pub name: &'static str,
    pub place: Coordinates,
    /// The clouds' names for their regions there, such as `ap-northeast-1`.
    pub regions: &'static [&'static str],
}

const fn city(name: &'static str, latitude: f64, longitude: f64, regions: &'static [&'static str]) -> City {
    City { name, place: Coordinates { latitude, longitude }, regions }
}

/// From west to east.
pub const CITIES: &[City] = &[
    city("San Francisco", 37.8, -122.4, &["us-west-1", "westus"]),
    city("The Dalles", 45.6, -121.2, &["us-west1"]),
    city("Quincy", 47.2, -119.9, &["westus2"]),
    city("Boardman", 45.8, -119.7, &["us-west-2"]),
    city("Los Angeles", 34.1, -118.2, &["us-west2"]),
    city("Las Vegas", 36.2, -115.1, &["us-west4"]),
    city("Calgary", 51.0, -114.1, &["ca-west-1"]),
    city("Phoenix", 33.4, -112.1, &["westus3"]),
    city("Salt Lake City", 40.8, -111.9, &["us-west3"]),
    city("Querétaro", 20.6, -100.4, &["mx-central-1"]),
    city("San Antonio", 29.4, -98.5, &["southcentralus"]),
    city("Dallas", 32.8, -96.8, &["us-south1"]),
    city("Council Bluffs", 41.3, -95.9, &["us-central1"]),
    city("Des Moines", 41.6, -93.6, &["centralus"]),
    city("Chicago", 41.9, -87.6, &["northcentralus"]),
    city("Columbus", 40.0, -83.0, &["us-east-2", "us-east5"]),
    city("Moncks Corner", 33.2, -80.0, &["us-east1"]),
    city("Toronto", 43.7, -79.4, &["northamerica-northeast2", "canadacentral"]),
    city("Boydton", 36.7, -78.4, &["eastus2"]),
    city("Ashburn", 39.0, -77.5, &["us-east-1", "us-east4", "eastus"]),
    city("Montréal", 45.5, -73.6, &["ca-central-1", "northamerica-northeast1"]),
    city("Québec", 46.8, -71.2, &["canadaeast"]),
    city("Santiago", -33.4, -70.7, &["southamerica-west1"]),
    city("São Paulo", -23.5, -46.6, &["sa-east-1", "southamerica-east1", "brazilsouth"]),
    city("Dublin", 53.3, -6.3, &["eu-west-1", "northeurope"]),
    city("Madrid", 40.4, -3.7, &["europe-southwest1", "spaincentral"]),
    city("Cardiff", 51.5, -3.2, &["ukwest"]),
    city("London", 51.5, -0.1, &["eu-west-2", "europe-west2", "uksouth"]),
    city("Paris", 48.9, 2.4, &["eu-west-3", "europe-west9", "francecentral"]),
    city("Saint-Ghislain", 50.4, 3.8, &["europe-west1"]),
    city("Amsterdam", 52.4, 4.9, &["westeurope"]),
    city("Eemshaven", 53.4, 6.8, &["europe-west4"]),
    city("Turin", 45.1, 7.7, &["europe-west12"]),
    city("Zürich", 47.4, 8.5, &["eu-central-2", "europe-west6", "switzerlandnorth"]),
    city("Frankfurt", 50.1, 8.7, &["eu-central-1", "europe-west3", "germanywestcentral"]),
    city("Milan", 45.5, 9.2, &["eu-south-1", "europe-west8", "italynorth"]),
    city("Oslo", 59.9, 10.8, &["norwayeast"]),
    city("Berlin", 52.5, 13.4, &["europe-west10"]),
    city("Gävle", 60.7, 17.1, &["swedencentral"]),
    city("Stockholm", 59.3, 18.1, &["eu-north-1", "europe-north2"]),
    city("Cape Town", -33.9, 18.4, &["af-south-1"]),
    city("Warsaw", 52.2, 21.0, &["europe-central2", "polandcentral"]),
    city("Hamina", 60.6, 27.2, &["europe-north1"]),
    city("Johannesburg", -26.2, 28.0, &["africa-south1", "southafricanorth"]),
    city("Tel Aviv", 32.1, 34.8, &["il-central-1", "me-west1"]),
    city("Manama", 26.2, 50.6, &["me-south-1"]),
    city("Doha", 25.3, 51.5, &["me-central1", "qatarcentral"]),
    city("Dubai", 25.3, 55.3, &["me-central-1", "uaenorth"]),
    city("Mumbai", 19.1, 72.9, &["ap-south-1", "asia-south1", "westindia"]),
    city("Pune", 18.5, 73.9, &["centralindia"]),
    city("Delhi", 28.6, 77.2, &["asia-south2"]),
    city("Hyderabad", 17.4, 78.5, &["ap-south-2"]),
    city("Chennai", 13.1, 80.3, &["southindia"]),
    city("Bangkok", 13.8, 100.5, &["ap-southeast-7"]),
    city("Kuala Lumpur", 3.1, 101.7, &["ap-southeast-5"]),
    city("Singapore", 1.3, 103.8, &["ap-southeast-1", "asia-southeast1", "southeastasia"]),
    city("Jakarta", -6.2, 106.8, &["ap-southeast-3", "asia-southeast2"]),
    city("Hong Kong", 22.3, 114.2, &["ap-east-1", "asia-east2", "eastasia"]),
    city("Changhua", 24.1, 120.5, &["asia-east1"]),
    city("Taipei", 25.0, 121.6, &["ap-east-2"]),
    city("Seoul", 37.6, 127.0, &["ap-northeast-2", "asia-northeast3", "koreacentral"]),
    city("Osaka", 34.7, 135.5, &["ap-northeast-3", "asia-northeast2", "japanwest"]),
    city("Tokyo", 35.7, 139.7, &["ap-northeast-1", "asia-northeast1", "japaneast"]),
    city("Melbourne", -37.8, 145.0, &["ap-southeast-4", "australia-southeast2", "australiasoutheast"]),
    city("Canberra", -35.3, 149.1, &["australiacentral"]),
    city("Sydney", -33.9, 151.2, &["ap-southeast-2", "australia-southeast1", "australiaeast"]),
    city("Auckland", -36.8, 174.8, &["ap-southeast-6", "newzealandnorth"]),
];

impl City {
    /// As the name of a site: `Sao-Paulo`.
    pub fn site_name(&self) -> String {
        let plain = self.name.chars().map(|letter| match letter {
            'ã' | 'ä' => 'a',
            'é' => 'e',
            'ü' => 'u',
            ' ' => '-',
            letter => letter,
        });
        plain.collect()
    }

    pub fn site(&self) -> Site {
        Site { name: self.site_name(), place: self.place, replicas: 0 }
    }

    /// The city with this region of a cloud, or of this name: `eu-west-2`, `London` or `london`.
    pub fn find(name: &str) -> Option<&'static Self> {
        CITIES.iter().find(|city| {
            city.regions.contains(&name) || city.name == name || city.site_name().eq_ignore_ascii_case(name)
        })
    }

    /// The city closest to this place.
    pub fn nearest(place: Coordinates) -> &'static Self {
        let km = |city: &Self| city.place.distance_km(place);
        let nearest = CITIES.iter().min_by(|one, other| km(one).total_cmp(&km(other)));
        nearest.expect("there are cities")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::validate::Validator;
    use crate::model::names::Names;

    #[test]
    fn every_city_can_be_a_site() {
        let mut check = Validator::new(Names::default());
        for (place, city) in CITIES.iter().enumerate() {
            let Site { name, place: at, .. } = city.site();
            check.name(city.name, &name);
            check.coordinates(city.name, at);
            assert_eq!(City::nearest(at), city);
            assert_eq!(City::find(&name), Some(city));
            assert!(place == 0 || CITIES[place - 1].place.longitude <= at.longitude, "{}", city.name);
            for region in city.regions {
                check.name(region, region);
                let same = CITIES.iter().flat_map(|city| city.regions).filter(|other| *other == region);
                assert_eq!(same.count(), 1, "{region}");
                assert_eq!(City::find(region), Some(city));
            }
        }
        assert!(check.problems.is_empty(), "{:?}", check.problems);
    }
}
