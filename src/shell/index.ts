export { builtinNames } from "./builtins.ts"
export { compile } from "./compile.ts"
export { unwound } from "./frames.ts"
export { aliased, isBegun } from "./lines.ts"
export {
  advance,
  begun,
  pipelineCode,
  settle,
  utter,
  type Wanted,
  type WantedJob,
  type WantedPipeline,
} from "./machine.ts"
export type { Script } from "./script.ts"
export { signalName, signalNumber } from "./traps.ts"
export { detached } from "./sinks.ts"
export { quoted } from "./quote.ts"
export { withDescriptors } from "./variables.ts"
export {
  absolute,
  inheritedFrom,
  newShell,
  subshellOf,
  tidy,
  type Inherited,
  type Piece,
  type ShellFiles,
  type ShellState,
} from "./state.ts"
