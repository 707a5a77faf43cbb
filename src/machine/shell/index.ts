export { builtinNames } from "./builtins.ts"
export { compile } from "./compile.ts"
export { unwound } from "./frames.ts"
export { expandAliases, isIncomplete } from "./lines.ts"
export {
  advance,
  jobStarted,
  pipelineCode,
  finishCommand,
  isTested,
  writeOutput,
  type CommandRequest,
  type JobRequest,
  type PipelineRequest,
} from "./interpreter.ts"
export type { Script } from "./script.ts"
export { signalName, signalNumber } from "./traps.ts"
export { isStdinPath, namesStdinPath } from "./descriptors.ts"
export { quoted } from "./quote.ts"
export { withDescriptors } from "./variables.ts"
export {
  absolute,
  inheritedFrom,
  newShell,
  subshellOf,
  normalizePath,
  type Inherited,
  type OutputChunk,
  type ShellFiles,
  type ShellState,
} from "./state.ts"
