// What a probe asks for, beside what its container offers.
import type { Container } from "../../../../core/api/kinds/core/pod/types.ts"
import { alone, describe, fact, listed, pair, type Evidence, type Row } from "../../evidence.ts"
import { containerCard, containerField, statusOf, type PodCase } from "../../facts/pod-case.ts"
import { words } from "../../phrases.ts"

export type ProbeName = "readinessProbe" | "livenessProbe" | "startupProbe"
type Probe = NonNullable<Container[ProbeName]>

/** What the kubelet has reported of a failure, or "due" for a probe that has not run yet. */
export type ProbeFailure = { readonly output: string } | "due"

export const missingProgram = /exec: "(?<file>[^"]+)".*(not found|no such file)/

/** The rows of a probe, by the field that each is about. */
function compare(it: PodCase, probe: Probe, failure: ProbeFailure | undefined): Readonly<Record<string, Row>> {
  const { pod, ctx, container } = it
  const reported = typeof failure === "object" ? failure.output : ""
  const output = reported.replace(/^\w+ probe \w+( and resulted in \w+ state)?: /, "")
  const hasFailed = output !== ""
  if (probe.exec) {
    const file = missingProgram.exec(output)?.groups?.["file"]
    const result = file ? words("not-a-program", { file }) : failure ? output || words("fails") : words("succeeds")
    const command = fact("exec.command", JSON.stringify(probe.exec.command))
    return { "exec.command": pair(command, fact(words("result"), result), typeof failure !== "object") }
  }
  const action = probe.httpGet ? "httpGet" : probe.tcpSocket ? "tcpSocket" : "grpc"
  const { port = "" } = probe[action] ?? {}
  const number = typeof port === "number" ? port : container.ports?.find(({ name }) => name === port)?.containerPort
  const isRunning = statusOf(it)?.state?.running !== undefined
  const open = [
    ...(ctx.runtime?.listeningPorts(pod, "TCP") ?? []),
    ...(ctx.runtime?.loopbackPorts(pod) ?? []).map((each) => `127.0.0.1:${each}`),
  ]
  const isRefused = output.includes("refused")
  const offered =
    number === undefined
      ? fact(words("port-names"), listed(container.ports?.flatMap(({ name }) => name ?? []) ?? []))
      : isRunning && ctx.runtime
        ? fact(words("listens-on"), listed(open))
        : fact(words("answers"), isRefused ? "connection refused" : words("accepts"))
  const portRow = pair(fact(`${action}.port`, port), offered, number !== undefined && !isRefused)
  if (portRow.isWrong && !(isRefused && probe.httpGet?.host)) return { [`${action}.port`]: portRow }
  if (/deadline exceeded|timed out|Timeout/.test(output))
    return {
      timeoutSeconds: pair(
        fact("timeoutSeconds", probe.timeoutSeconds),
        fact(words("answers"), words("too-late")),
        false,
      ),
      [`${action}.port`]: portRow,
    }
  const status = /statuscode: (\d+)/.exec(output)?.[1]
  const answer = fact(words("answers"), hasFailed ? (status ?? output) : words(failure ? "not-yet" : "succeeds"))
  if (!probe.httpGet)
    return { [`${action}.port`]: portRow, ...(hasFailed && { [action]: { right: answer, isWrong: true } }) }
  const { host, scheme, path } = probe.httpGet
  // The kubelet sends the probe, so a host is not the Pod, and "localhost" is the node.
  const [name, value] =
    hasFailed && host ? ["host", host] : /HTTPS|tls:/.test(output) ? ["scheme", scheme] : ["path", path]
  return {
    ...(!host && { "httpGet.port": portRow }),
    [`httpGet.${name}`]: pair(fact(`httpGet.${name}`, value), answer, !hasFailed),
  }
}

/** Whether the probe asks for a port that the container declares, while the container has opened no other. */
function isStillStarting({ pod, ctx, container }: PodCase, { httpGet, tcpSocket, grpc }: Probe): boolean {
  const { port } = httpGet ?? tcpSocket ?? grpc ?? {}
  const isDeclared = container.ports?.some(({ name, containerPort }) => name === port || containerPort === port)
  return (
    isDeclared === true && !ctx.runtime?.listeningPorts(pod, "TCP")?.length && !ctx.runtime?.loopbackPorts(pod).length
  )
}

export function probeEvidence(it: PodCase, name: ProbeName, failure?: ProbeFailure): Evidence | undefined {
  const probe = it.container[name]
  if (!probe) return undefined
  const compared = compare(it, probe, failure)
  const [path = ""] = Object.entries(compared).find(([, { isWrong }]) => isWrong) ?? []
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe
  const allowed = initialDelaySeconds + periodSeconds * (failureThreshold - 1)
  const kills = name !== "readinessProbe" && failure !== undefined
  const isImpatient = kills && path.endsWith(".port") && isStillStarting(it, probe)
  const time = kills ? [alone(fact(words("kills-after"), `${allowed} s`), isImpatient)] : []
  const delay = failure === "due" ? [alone(fact("initialDelaySeconds", initialDelaySeconds))] : []
  return {
    cards: [{ kind: name, name: "" }, containerCard(it)],
    rows: [...Object.values(compared), ...time, ...delay],
    field: containerField(it, [name, isImpatient ? "failureThreshold" : path].filter(Boolean).join(".")),
    command: describe(it.pod),
  }
}
