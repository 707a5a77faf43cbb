// What a probe asks for, beside what its container offers.
import type { Container } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import type { Evidence, Row } from "../../../path/contract.ts"
import { alone, cardOf, describe, fact, listed, pair, words } from "../../evidence.ts"
import { allReasons, causeValue, containerCard, containerField, specField, statusOf, type PodCase } from "../../facts/pod-case.ts"

type ProbeName = "readinessProbe" | "livenessProbe" | "startupProbe"
type Probe = NonNullable<Container[ProbeName]>

/** The probe that has failed, or has killed the container. */
export function failingProbe(it: PodCase): ProbeName | undefined {
  // In a kill, `probe` is the probe's output.
  const type = causeValue(it, "type") || causeValue(it, "probe")
  if (/^(readiness|liveness|startup)$/.test(type)) return `${type}Probe` as ProbeName
  return it.cause?.say === "note/loopback"
    ? (["startupProbe", "readinessProbe", "livenessProbe"] as const).find((name) => it.container[name])
    : undefined
}

/** The rows of a probe, by the field that each is about. */
function compare(it: PodCase, probe: Probe): Readonly<Record<string, Row>> {
  const { pod, ctx, container, cause, blockers } = it
  const failure = allReasons(blockers).find(({ say }) => say === "not/probe")?.about["message"]
  const output = String((causeValue(it, "type") ? causeValue(it, "probe") : failure) ?? "").replace(
    /^\w+ probe \w+( and resulted in \w+ state)?: /,
    "",
  )
  const hasFailed = output !== ""
  if (probe.exec) {
    const isMissing = cause?.say === "cause/probe-command"
    const result = isMissing
      ? words("not-a-program", { file: causeValue(it, "file") })
      : cause
        ? output || words("fails")
        : words("succeeds")
    return {
      "exec.command": pair(
        fact("exec.command", JSON.stringify(probe.exec.command)),
        fact(words("result"), result),
        !cause || cause.say === "not/probe-due",
      ),
    }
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
  const answer = fact(words("answers"), hasFailed ? (status ?? output) : words(cause ? "not-yet" : "succeeds"))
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

export function probeEvidence(it: PodCase, name: ProbeName): Evidence | undefined {
  const probe = it.container[name]
  if (!probe) return undefined
  const compared = compare(it, probe)
  const [path = ""] = Object.entries(compared).find(([, { isWrong }]) => isWrong) ?? []
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe
  const allowed = initialDelaySeconds + periodSeconds * (failureThreshold - 1)
  const kills = name !== "readinessProbe" && it.cause !== undefined
  const isImpatient = kills && path.endsWith(".port") && isStillStarting(it, probe)
  const time = kills ? [alone(fact(words("kills-after"), `${allowed} s`), isImpatient)] : []
  const delay = it.cause?.say === "not/probe-due" ? [alone(fact("initialDelaySeconds", initialDelaySeconds))] : []
  return {
    cards: [{ kind: name, name: "" }, containerCard(it)],
    rows: [...Object.values(compared), ...time, ...delay],
    field: containerField(it, [name, isImpatient ? "failureThreshold" : path].filter(Boolean).join(".")),
    command: describe(it.pod),
  }
}

export function readinessEvidence(it: PodCase): Evidence | undefined {
  const { pod, ctx, cause } = it
  if (cause?.say !== "not/readiness-gate") return probeEvidence(it, failingProbe(it) ?? "readinessProbe")
  const condition = causeValue(it, "condition")
  return {
    cards: [cardOf(pod), { kind: "status", name: "" }],
    rows: [
      pair(fact("readinessGates", condition), fact(condition, textAt(conditionOf(pod, condition), "status")), false),
    ],
    field: specField(pod, "readinessGates", ctx),
    command: describe(pod),
  }
}
