import { stamps } from "../logs.ts"
import { runs, type Image } from "./image.ts"
import { ends, serves } from "./starters.ts"

/** Responds to every request with the text in its `-text` flag or, without one, in ECHO_TEXT. */
export const httpEcho: Image = {
  repository: "docker.io/hashicorp/http-echo",
  tags: /^(latest|alpine|1\.0(\.0)?|0\.2\.3)$/,
  sizeBytes: 3_200_000,
  entrypoint: ["/http-echo"],
  cmd: [],
  env: { ECHO_TEXT: "hello-world" },
  commands: false,
  own: (process) => {
    if (!runs(process, "http-echo")) return undefined
    const words = process.argv.join("\n")
    const text = /(?:^|\n)--?text[=\n]([^\n]*)/.exec(words)?.[1] || process.env["ECHO_TEXT"]
    if (!text) return ends(process, "Missing -text option or ECHO_TEXT env var!\n", 127)
    const status = /(?:^|\n)--?status-code[=\n]([2-5]\d\d)(?:\n|$)/.exec(words)?.[1] ?? "200"
    const [, host = "", port = "5678"] = /(?:^|\n)--?listen[=\n]([^\n]*):(\d+)/.exec(words) ?? []
    return serves(process, [Number(port)], {
      pages: { "/health": '{"status":"ok"}\n' },
      otherwise: `${text}\n`,
      otherwiseStatus: Number(status),
      greeting: `${stamps.error} [INFO] server is listening on ${host}:${port}\n`,
      access: "http-echo",
      isLoopbackOnly: /^(127\.|localhost$)/.test(host),
    })
  },
}
