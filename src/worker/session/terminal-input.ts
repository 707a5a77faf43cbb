import { yamlCharactersMax } from "../../core/api/yaml-limits.ts"
import { unreachable } from "../../core/base/assert.ts"
import { because, type Reason } from "../../core/base/reason.ts"
import { lineMax } from "../../world/cluster/recording/limits.ts"
import type { TerminalInput } from "../../machine/shell/terminal.ts"
import type { TerminalRequest } from "../protocol/protocol.ts"

/** Converts a terminal request to an input, or returns why it is refused. */
export function inputOfRequest(
  request: TerminalRequest,
): TerminalInput | { readonly refused: Reason<"line/long" | "text/long"> } {
  const { run } = request
  switch (request.type) {
    case "run": {
      const { line, stdin, shell } = request
      if (line.length > lineMax || (stdin?.length ?? 0) > yamlCharactersMax)
        return { refused: because("line/long", { line: lineMax, text: yamlCharactersMax }) }
      return {
        type: "terminal/line",
        run,
        line,
        ...(stdin === undefined ? {} : { stdin }),
        ...(shell === undefined ? {} : { shell }),
      }
    }
    case "type":
      return request.text.length > yamlCharactersMax ? tooLong : { type: "terminal/type", run, text: request.text }
    case "edited":
    case "downloaded":
      return (request.text?.length ?? 0) > yamlCharactersMax
        ? tooLong
        : {
            type: `terminal/${request.type}`,
            run,
            text: request.text,
            ...("staysOpen" in request && { staysOpen: true }),
          }
    case "interrupt":
      return { type: "terminal/interrupt", run }
    case "eof":
      return { type: "terminal/eof", run }
    default:
      return unreachable(request)
  }
}

const tooLong = { refused: because("text/long", { max: yamlCharactersMax }) }

/** The characters of text in an input, which count towards the recording's limit. */
export function sizeOfInput({ body }: { readonly body: { readonly type: string } }): number {
  if (body.type === "play/start") return JSON.stringify(body).length
  const { line, stdin, text } = body as Partial<Record<"line" | "stdin" | "text", unknown>>
  return [line, stdin, text].reduce<number>((sum, each) => sum + (typeof each === "string" ? each.length : 0), 0)
}
