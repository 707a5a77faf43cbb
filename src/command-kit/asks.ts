// kubectl performs I/O by yielding the same effects as any other terminal command.
export {
  complain,
  instantNow,
  isUrl,
  nextOf,
  print,
  readFile,
  readFolder,
  readVariable,
  week,
} from "../terminal/asks.ts"
export type {
  Ask as KubectlAsk,
  Connection,
  Endpoint,
  FileAsk,
  FileContent,
  FileProblem,
  Outcome,
  Request,
  Run,
  Told,
} from "../terminal/asks.ts"
