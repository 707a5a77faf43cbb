// Commands such as kubectl are generators. They perform I/O by yielding requests (effects) to the terminal, the same
// ones as any other terminal command.
export {
  printError,
  instantNow,
  isUrl,
  nextOf,
  print,
  readFile,
  readFolder,
  readVariable,
  week,
} from "../terminal/effects.ts"
export type {
  Effect as KubectlAsk,
  Connection,
  Endpoint,
  FileEffect,
  FileContent,
  FileProblem,
  Outcome,
  Request,
  Run,
  WatchBatch,
} from "../terminal/effects.ts"
