// What kubectl needs it asks for as any command of a terminal does.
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
