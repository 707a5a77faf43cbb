// The server that runs in place of an image that is not simulated. calling.ts adds its calls to other servers.
import { serverCertificate } from "../../../../core/api/x509/server-certificates.ts"
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import { bindError } from "../../security.ts"
import type { ProcessConfig } from "../contract.ts"
import { http, type Handler, type IncomingHttp } from "../servers/handler.ts"
import { conversionResponse, reviewIn, reviewResponse } from "../webhook-server.ts"
import { standInHeader } from "./gaps.ts"
import { answerTo, requestLine, type AnyServer } from "./answer.ts"

export interface PlaceholderConfig extends ProcessConfig {
  readonly placeholder: {
    readonly required: readonly number[]
    readonly optional: readonly number[]
    /** The line that says what it assumes. */
    readonly notice: string
    /** It refuses connections for this long. */
    readonly startMicros?: number
  }
}

export const settingsOf = ({ config }: AnyServer): PlaceholderConfig["placeholder"] =>
  (config as PlaceholderConfig).placeholder

/** The certificate of the first TLS Secret among its volumes, which the real program presumably serves. */
const mountedCertificate = ({ config, files }: AnyServer): string | undefined =>
  config.mounts
    .map(({ path }) => files.read(path.endsWith("/tls.crt") ? path : `${path}/tls.crt`))
    .find((text) => text?.includes("CERTIFICATE-----"))

export const logAnswer = (server: AnyServer, request: IncomingHttp): void =>
  server.log(`Orrery: the stand-in answered ${requestLine(request)} from ${server.clientOf(request)}\n`)

export const placeholder = {
  start(server) {
    const { required, optional } = settingsOf(server)
    const taken = server.listen(required)
    if (taken !== undefined)
      return server.exit(1, `cannot bind port ${taken}: ${bindError(server.config.security, taken)}\n`)
    for (const port of optional) server.listen([port])
  },
  accepts: (server) => server.uptimeMicros >= (settingsOf(server).startMicros ?? 0),
  handshake(server, _port, name) {
    const { clock, uptimeMicros, config } = server
    const mounted = mountedCertificate(server)
    const guess = mounted ? "the tls.crt in its volume" : "a self-signed certificate"
    return {
      certificate: mounted ?? serverCertificate([["CN", "Orrery stand-in"]], name ? [name] : [], clock - uptimeMicros),
      notice: `Orrery: ${config.imageName ?? config.image} is not simulated. Its stand-in serves ${guess}\n`,
    }
  },
  http(server, request) {
    const review = request.method === "POST" ? reviewIn(request) : undefined
    if (!review) {
      if (!request.agent.startsWith("kube-probe")) logAnswer(server, request)
      return server.respond(request, answerTo(server, request, settingsOf(server).notice))
    }
    const notSimulated = `Orrery: the webhook in ${server.config.image} is not simulated.`
    const apiVersion = textAt(review, "desiredAPIVersion")
    if (apiVersion !== "")
      return server.respond(
        request,
        conversionResponse(review, {
          result: { status: "Success" },
          convertedObjects: listAt(review, "objects").map((object) => ({ ...object, apiVersion })),
          warning: `${notSimulated} Its stand-in converted objects by changing only their apiVersion`,
        }),
      )
    const warning = `${notSimulated} Its stand-in admitted this request without checking or changing it`
    server.respond(request, reviewResponse(review, { allowed: true, warnings: [warning] }))
  },
  protocol: "any",
  request(server, request) {
    const text = `the server is a stand-in for ${server.config.image}, whose protocol is not simulated\n`
    server.respond(request, http(501, text, { [standInHeader]: "true" }))
  },
  health: () => "serving",
  terminate: (server) => server.exit(0),
} satisfies Handler<unknown>
