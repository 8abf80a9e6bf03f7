// What the compiler can't know by itself of the page and its worker.

// Each element that is looked up in the page is one of HTML or SVG.
interface Element extends HTMLOrSVGElement {}

// Which kind it is, where the selector's last part names it, as in `.controls input[type=range]`.
type Named<S> = S extends `${string},${string}` ? Element
  : S extends `${string} ${infer Rest}` ? Named<Rest>
  : S extends `${infer Tag extends keyof HTMLElementTagNameMap}${'#' | '.' | '[' | ':'}${string}` ? HTMLElementTagNameMap[Tag]
  : S extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[S]
  : Element;

interface ParentNode {
  querySelector<const S extends string>(selectors: S): Named<S> | null;
  querySelectorAll<const S extends string>(selectors: S): NodeListOf<Named<S>>;
}

interface Navigator {
  readonly connection?: { readonly saveData: boolean };
}

// A worker has no types beside those of a page.
declare function importScripts(...urls: string[]): void;

// From static/scripts/first-request.js.
declare var netsplitFirstRequest: Map<string, Promise<Response>> | undefined;

// From static/scripts/downloads.js.
declare var netsplitDownloads: {
  get<T>(address: string, read: (response: Response) => T | Promise<T>): Promise<T>;
  fetch(address: string): Promise<Response>;
  prefetch<T>(address: string, read: (response: Response) => Promise<T>, loaded?: () => Promise<T> | undefined): Promise<T>;
};

// From the script of a module that also runs in workers, and from the course's module once it has started in one.
interface Window { startModule?(options: { module_or_path: URL }): Promise<unknown> }
declare function runTests(job: string): void;

// Shared by the scripts in static/scripts/students/ and progress/.
type WorkKind = 'drafts' | 'explanations';
/** The texts are by the exercise's id. */
interface StudentWork extends Record<WorkKind, Map<string, string>> { name: string }
interface Prediction { answer: string; isRight: boolean; rightAnswer?: string }
interface Progress {
  played: Set<string>;
  predictions: Map<string, Prediction>;
  practice: Map<string, string>;
  students: StudentWork[];
  slides: string[];
  /** Attempts, drafts of assignments and changed runs. */
  unfinished: string[];
}
interface ImportedProgress extends Progress { hasUnknownFields: boolean }

// From static/scripts/site/crash.js, which reads the code from the editor's element.
interface Window { netsplitCrash(message: string, link: string): void }
interface EditorHost extends Element { readCode?(): string }
