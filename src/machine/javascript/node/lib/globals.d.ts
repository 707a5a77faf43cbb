// What QuickJS provides beyond the language.

declare const performance: { now(): number }
declare const DOMException: new (message: string, name: string) => Error
declare function atob(text: string): string
declare function btoa(bytes: string): string

interface CallSite {
  getFileName(): string
  getFunctionName(): string | null
  getLineNumber(): number
  getColumnNumber(): number
}

interface ErrorConstructor {
  stackTraceLimit: number
  prepareStackTrace: (error: Error, sites: readonly CallSite[]) => string
}

/** The functions of ../runtime.ts, which removes this variable once the modules are loaded. */
declare const host: {
  readonly call: (request: string) => string
  readonly emit: (message: string) => void
  readonly evaluate: (source: string, filename: string, type?: "module") => unknown
  /** Runs promise jobs until one throws, and returns its error. */
  readonly runJobs: () => unknown
  /** Set by main.ts. */
  dispatch?: (name: never, first: never, second: never) => unknown
}
