import { CopiedCommand, type CopyOptions, type EnteredLine } from "./copied-command.ts"

export function startInCopy(options: CopyOptions, line: EnteredLine): CopiedCommand {
  return new CopiedCommand(options, line)
}
