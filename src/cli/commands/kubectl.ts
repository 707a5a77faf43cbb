import { buffer } from "node:stream/consumers"
import { decodeText } from "../../core/base/decode-text.ts"
import { runKubectl } from "../kubectl/run.ts"
import type { Command } from "../command.ts"

/** `orrery kubectl`: runs the kubectl of the page's terminal against any server. */
export const kubectlCommand: Command = {
  name: "kubectl",
  summary: "Run the built-in kubectl against any API server",
  run: (args) =>
    runKubectl(args, {
      out: (text) => void process.stdout.write(text),
      err: (text) => void process.stderr.write(text),
      stdin: async () => decodeText(await buffer(process.stdin)),
      variables: process.env,
      folder: process.cwd(),
    }),
}
