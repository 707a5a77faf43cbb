// A stand-in runs in place of an image that is not simulated, and assumes that the image does what its Pod expects.
// The container runtime acts on these expectations, and assumptions.ts puts them into words.
import { fingerprint } from "../../base/hash.ts"
import { isSidecar, type Container, type Pod, type Probe } from "../kinds/core/pod/types.ts"
import { parseReference } from "./reference.ts"
import { isStandInVariable } from "./stand-in-settings.ts"
import { usualPorts } from "./usual-ports.ts"

/** What a Pod's manifest implies about the program in one of its containers. */
export type Expectations = {
  /** Whether it does one job and exits. */
  readonly finishes: boolean
  /** Whether it has settings, which could move it off its usual ports. */
  readonly isConfigured: boolean
  /** The ports that its probes and flags name. */
  readonly impliedPorts: readonly number[]
}

/** For a container without a manifest. */
export const noExpectations: Expectations = { finishes: false, isConfigured: false, impliedPorts: [] }

export const declaredPortsOf = ({ ports }: Container): readonly number[] =>
  (ports ?? []).map(({ containerPort }) => containerPort)

export const probesOf = ({ startupProbe, livenessProbe, readinessProbe }: Container): readonly Probe[] =>
  [startupProbe, livenessProbe, readinessProbe].flatMap((probe) => probe ?? [])

const loopbackPort = /(?:localhost|127\.0\.0\.1)[: ](\d{2,5})\b/g
/** "--port=80", "--webhook-port 9443" and "--metrics-addr=:8080", but not "--db-port=5432" or "--db-addr=db:5432". */
const listeningFlag =
  /(?:\s--?(?:(?:https?|secure|webhook|metrics|health\w*|listen|server|grpc)[.-])*port[= ]|[= ](?:0\.0\.0\.0|\[::\])?:)(\d{2,5})\b/g

const portsIn = (words: readonly string[], pattern: RegExp): readonly number[] =>
  Array.from(` ${words.join(" ")}`.matchAll(pattern), ([, port]) => Number(port))

function probedPorts({ httpGet, tcpSocket, grpc, exec }: Probe, { ports }: Container): readonly number[] {
  const given = (httpGet ?? tcpSocket ?? grpc)?.port
  const port = typeof given === "string" ? ports?.find(({ name }) => name === given)?.containerPort : given
  return port === undefined ? portsIn(exec?.command ?? [], loopbackPort) : [port]
}

/** `isJob` is whether the Pod belongs to a Job. */
export function expectationsOf(spec: Pod["spec"], container: Container, isJob: boolean): Expectations {
  const { initContainers = [], containers, restartPolicy = "Always" } = spec
  const words = [...(container.command ?? []), ...(container.args ?? [])]
  const probes = probesOf(container)
  const isOneOff =
    restartPolicy !== "Always" && words.length > 0 && probes.length + declaredPortsOf(container).length === 0
  const neighbours = [...initContainers, ...containers].filter(({ name }) => name !== container.name)
  const taken = neighbours.flatMap(declaredPortsOf)
  const implied = new Set([
    ...probes.flatMap((probe) => probedPorts(probe, container)),
    ...portsIn(words, listeningFlag),
  ])
  return {
    finishes: initContainers.some(({ name }) => name === container.name) ? !isSidecar(container) : isJob || isOneOff,
    isConfigured:
      [words, container.env?.filter(({ name }) => !isStandInVariable(name)), container.envFrom].some(
        (list) => list?.length,
      ) || (container.volumeMounts ?? []).some(({ name }) => !name.startsWith("kube-api-access-")),
    impliedPorts: [...implied].filter((port) => port < 65_536 && !taken.includes(port)),
  }
}

/** From variables such as HTTP_ADDR=0.0.0.0:80. They may come from a ConfigMap, so only the runtime knows them. */
export const portsInVariables = (env: Readonly<Record<string, string>>): readonly number[] =>
  Object.values(env)
    .map((value) => Number(/^(?:(?:http:\/\/)?(?:0\.0\.0\.0|\[::\]|[+*]))?:(\d{2,5})$/.exec(value)?.[1]))
    .filter((port) => port > 0 && port < 65_536)

/** From PORT=3000 and its common variants. */
export const portsInPortVariables = (env: Readonly<Record<string, string>>): readonly number[] =>
  ["PORT", "APP_PORT", "GRPC_PORT", "HTTP_PORT", "LISTEN_PORT", "SERVER_PORT"]
    .map((name) => Number(env[name]))
    .filter((port) => Number.isInteger(port) && port > 0 && port < 65_536)

export interface AssumedPorts {
  /** It exits if one of these is in use. */
  readonly required: readonly number[]
  /** It listens on those of these that are free. */
  readonly optional: readonly number[]
  /** Set if nothing says where the image listens. */
  readonly isAny?: true
  /** A clause that follows "it". */
  readonly text: string
}

const listed = (ports: readonly number[]): string => `${ports.length === 1 ? "port" : "ports"} ${ports.join(", ")}`

export function assumedPorts(
  repository: string,
  given: readonly number[],
  { isConfigured, impliedPorts }: Expectations,
): AssumedPorts {
  const usual = usualPorts[repository]
  if (!usual && given.length === 0) {
    const text = "answers on every port, because it cannot know where the image listens"
    return { required: [], optional: impliedPorts, isAny: true, text }
  }
  const declared = usual?.length && !isConfigured ? [] : [...new Set(given)]
  const others = (usual ?? []).filter((port) => !declared.includes(port))
  const implied = impliedPorts.filter((port) => !others.includes(port) && !declared.includes(port))
  const places = [
    others.length > 0 && `its usual ${listed(others)}`,
    declared.length > 0 && `the declared ${listed(declared)} (containerPort itself opens no port)`,
    implied.length > 0 && `${listed(implied)}, which its probes or flags name`,
  ].filter(Boolean)
  return {
    required: isConfigured ? declared : [...others, ...declared],
    optional: isConfigured ? [...others, ...implied] : implied,
    text: `assumes that the image listens on ${places.join(" and ") || "no port"}`,
  }
}

/**
 * A stand-in has its own digest, so it can be recognized from a container's status. Recorded commands can quote the
 * digest, so the hashed text must not change.
 */
export const standInDigest = (full: string): string => `sha256:${fingerprint(`assumed ports ${full}`, 4)}`

const builtMark = fingerprint("built stand-in", 1)

/** A built image has one digest under all its names, so its last digits mark it as a stand-in. */
export const asBuiltStandIn = (digest: string): string => digest.slice(0, -builtMark.length) + builtMark

export const isBuiltStandIn = (imageID = ""): boolean => imageID.endsWith(builtMark)

/** Whether the container with that status runs a stand-in. */
export function runsStandIn(status: { readonly image?: string; readonly imageID?: string }): boolean {
  const { image = "", imageID = "" } = status
  const reference = parseReference(image)
  if ("error" in reference || imageID === "") return false
  return isBuiltStandIn(imageID) || imageID.endsWith(standInDigest(reference.full))
}
