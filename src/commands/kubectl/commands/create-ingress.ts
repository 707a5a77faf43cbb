import { parseIntOrString } from "../../../core/base/intorstring.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { createGenerated, omitEmpty, generatorFlags, inKeyOrder, metadataFor, oneName } from "../generate.ts"

/** `kubectl create ingress NAME --rule=host/path=service:port[,tls[=secret]]`. */
export const createIngress: Command = {
  name: "create ingress",
  aliases: ["create ing"],
  flags: [
    ...generatorFlags,
    { name: "class", type: "text" },
    { name: "rule", type: "array" },
    { name: "default-backend", type: "text" },
    { name: "annotation", type: "array" },
  ],
  *run(call) {
    const name = oneName(call)
    const { rules, annotations, backend } = settingsOf(call)
    const object = {
      kind: "Ingress",
      apiVersion: "networking.k8s.io/v1",
      metadata: metadataFor(
        call,
        name,
        annotations.length > 0 ? { annotations: inKeyOrder(Object.fromEntries(annotations)) } : {},
      ),
      spec: omitEmpty({
        ingressClassName: call.flags.text("class"),
        defaultBackend: backend === "" ? undefined : backendOf(backend),
        tls: tlsOf(rules),
        rules: rulesOf(rules),
      }),
      status: { loadBalancer: {} },
    }
    yield* createGenerated(call, object, { errorPrefix: "failed to create ingress: " })
  },
}

/** Matches a `--rule` value of the form `host/path=service:port[,tls[=secret]]`. */
const rulePattern = /^([\w*\-.]*)(\/.*)=([\w-]+):([\w-]+)(,(tls)=?([\w-]+)?)?/

function settingsOf({ flags }: Call): {
  readonly rules: readonly string[]
  readonly annotations: readonly (readonly [string, string])[]
  readonly backend: string
} {
  const [rules, backend] = [flags.list("rule"), flags.text("default-backend")]
  if (backend === "" && rules.length === 0)
    throw commandError(
      "not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)",
    )
  const wrong = rules.find((rule) => !rulePattern.test(rule))
  if (wrong !== undefined)
    throw commandError(`rule ${wrong} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`)
  const annotations = flags.list("annotation").map((text): readonly [string, string] => {
    const equals = text.indexOf("=")
    if (equals < 0) throw commandError(`annotation ${text} is invalid and should be in format key=[value]`)
    return [text.slice(0, equals), text.slice(equals + 1)]
  })
  if (backend !== "" && backend.split(":").length !== 2)
    throw commandError("default-backend should be in format servicename:serviceport")
  return { rules, annotations, backend }
}

function backendOf(text: string): JsonObject {
  const [name = "", port = ""] = text.split(":")
  const value = parseIntOrString(port)
  return { service: { name, port: typeof value === "number" ? { number: value } : { name: value } } }
}

const hostOf = (rule: string): string => rule.slice(0, rule.indexOf("/"))

/** Builds one Ingress rule for each host, with all the paths that the `--rule` flags give for it. */
function rulesOf(rules: readonly string[]): readonly JsonObject[] {
  const paths = new Map<string, JsonObject[]>()
  for (const rule of rules) paths.set(hostOf(rule), [...(paths.get(hostOf(rule)) ?? []), pathOf(rule)])
  return [...paths].map(([host, own]) => ({ ...(host === "" ? {} : { host }), http: { paths: own } }))
}

function pathOf(rule: string): JsonObject {
  const [path = "", service = ""] = (rule.split(",")[0] as string).slice(hostOf(rule).length).split("=")
  const prefix = path.endsWith("*")
  return { path: prefix ? path.slice(0, -1) : path, pathType: prefix ? "Prefix" : "Exact", backend: backendOf(service) }
}

/**
 * Builds `spec.tls` from the rules that have a `tls` option, grouping hosts by the Secret that holds their certificate.
 * Only the first such rule for each host counts.
 */
function tlsOf(rules: readonly string[]): readonly JsonObject[] {
  const hosts = new Map<string, string[]>()
  const seen = new Set<string>()
  for (const rule of rules) {
    const [, tls, ...more] = rule.split(",")
    const host = hostOf(rule)
    if (tls === undefined || more.length > 0 || seen.has(host)) continue
    seen.add(host)
    const secret = tls.split("=")[1] ?? ""
    const known = hosts.get(secret)
    if (known) known.push(host)
    else if (host !== "" || secret !== "") hosts.set(secret, host === "" ? [] : [host])
  }
  return [...hosts].map(([secretName, own]) => omitEmpty({ hosts: own, secretName }))
}
