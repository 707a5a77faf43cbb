import { stamps } from "../logs.ts"
import { serverConfig } from "../programs/server-config.ts"
import { runs, type Image } from "./image.ts"

/** Responds to every request with the text in its `-text` flag. */
export const httpEcho: Image = {
  repository: "docker.io/hashicorp/http-echo",
  tags: /^(latest|alpine|1\.0(\.0)?|0\.2\.3)$/,
  sizeBytes: 3_200_000,
  entrypoint: ["/http-echo"],
  cmd: ["-text", "hello-world"],
  commands: false,
  own: (process) => {
    if (!runs(process, "http-echo")) return undefined
    const words = process.argv.join("\n")
    const text = /(?:^|\n)--?text[=\n]([^\n]*)/.exec(words)?.[1] ?? "hello-world"
    const [, host = "", port = "5678"] = /(?:^|\n)--?listen[=\n]([^\n]*):(\d+)/.exec(words) ?? []
    const greeting = `${stamps.error} [INFO] server is listening on ${host}:${port}\n`
    const server = { otherwise: `${text}\n`, greeting, access: "http-echo", termCode: 0, takenCode: 1 } as const
    const isLoopbackOnly = /^(127\.|localhost$)/.test(host)
    return {
      type: "run",
      program: "web-server",
      config: serverConfig(process, isLoopbackOnly ? { ...server, isLoopbackOnly } : server, [Number(port)]),
    }
  },
}
