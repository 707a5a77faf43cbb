// What a placeholder answers: which Pod and image got which request. That shows load balancing, rollouts and rewrites.
import type { WebResponse } from "../../../net/web.ts"
import type { ProcessConfig } from "../contract.ts"
import { http, portOf, type IncomingHttp, type Server } from "../servers/handler.ts"
import { acceptsHtml, colorOf, factPage, factTable, htmlResponse, type Facts } from "../servers/sample-page.ts"

export type AnyServer = Server<unknown>

/** The variables that every container gets, and those for Services. */
const automatic = /^(PATH|HOME|HOSTNAME|PWD|TERM|npm_.*)$|_SERVICE_(HOST|PORT)|_PORT_\d+_(TCP|UDP)/
const sensitive = /pass|secret|token|key/i

function settingsOf({ env }: ProcessConfig): Facts {
  const own = Object.entries(env).filter(([name, value]) => !automatic.test(name) && !/^(tcp|udp):\/\/\d/.test(value))
  return Object.fromEntries(own.map(([name, value]) => [name, sensitive.test(name) ? "(hidden)" : value]))
}

function volumesOf({ config, files }: AnyServer): Facts {
  const paths = config.mounts
    .map(({ path }) => path)
    .filter((path) => !/serviceaccount$|^\/dev\/|^\/etc\/hosts$/.test(path))
  const namesIn = (path: string): readonly string[] => files.list(path).filter((name) => !name.startsWith(".."))
  return Object.fromEntries(
    paths.map((path) => [path, files.isDirectory(path) ? namesIn(path).join(", ") || "(empty)" : "(a file)"]),
  )
}

const section = (title: string, facts: Facts): string =>
  Object.keys(facts).length === 0 ? "" : `\n<h2>${title}</h2>\n${factTable(facts)}`

export const requestLine = ({ method = "GET", path }: IncomingHttp): string => `${method} ${path}`

/** The response to a request for which a needed call has failed. */
export function failureAnswer({ config }: AnyServer, request: IncomingHttp, error: string): WebResponse {
  const text = `${config.image} (stand-in) on ${config.env["HOSTNAME"] ?? ""}: ${requestLine(request)} failed: ${error}`
  return http(500, `${text}\n`)
}

export function answerTo(server: AnyServer, request: IncomingHttp, notice: string): WebResponse {
  const { config } = server
  const image = config.imageName ?? config.image
  const [hostName, client] = [config.env["HOSTNAME"] ?? "", server.clientOf(request)]
  if (!acceptsHtml(request))
    return http(200, `${image} (stand-in) on ${hostName}: ${requestLine(request)} from ${client}\n${notice}`)
  const facts = factTable({
    [config.imageName === undefined ? "Pod" : "Container"]: hostName,
    Address: `${config.address}:${portOf(request)}`,
    Request: requestLine(request),
    "Host header": request.host,
    Client: client,
    "Forwarded for": request.headers?.["x-forwarded-for"],
  })
  const content = facts + section("Environment variables", settingsOf(config)) + section("Volumes", volumesOf(server))
  return htmlResponse(200, factPage(`${image} (stand-in)`, colorOf(image.replace(/^.*:/, "")), content, notice))
}
