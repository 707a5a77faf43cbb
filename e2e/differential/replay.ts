// Gives Orrery the commands of a recorded session, and compares the results.
import type { JsonObject } from "../../src/core/base/json.ts"
import { createCluster } from "../../src/library/cluster.ts"
import type { Cluster } from "../../src/library/contract.ts"
import { OrreryError } from "../../src/library/errors.ts"
import { quoted } from "../../src/machine/shell/quote.ts"
import { outputDifference, stateDifference, verdictOf, type Agreement, type Verdict } from "./compare.ts"
import {
  commandTimeoutSeconds,
  isVisibleIn,
  namespaceOf,
  resources,
  scratchKubeconfig,
  type Command,
  type Result,
  type Session,
  type Step,
} from "./session.ts"

export interface Finding {
  /** The seed and the number of the step, as in "12.7". */
  readonly id: string
  readonly command: Step
  readonly verdict: Verdict
  readonly differences: readonly string[]
}

/** A cluster like the reference, which has no StorageClass. Sessions run in forks of it. */
export async function bootCluster(): Promise<Cluster> {
  const cluster = await createCluster({ nodes: 3 })
  await cluster.run(`mkdir work; cd work; cat > ${scratchKubeconfig.name}`, { stdin: scratchKubeconfig.text })
  await cluster.run("kubectl delete storageclasses --all")
  return cluster
}

async function kubectl(cluster: Cluster, { argv, stdin = "" }: Command): Promise<Result> {
  const variable = argv[0] === "config" ? `KUBECONFIG=${scratchKubeconfig.name} ` : ""
  try {
    const { exitCode, stdout, stderr } = await cluster.run(`${variable}kubectl ${quoted(argv)}`, {
      stdin,
      timeout: `${commandTimeoutSeconds}s`,
    })
    return { exit: exitCode, text: stderr + stdout, stdout }
  } catch (error) {
    if (!(error instanceof OrreryError) || error.code !== "timeout" || !error.result) throw error
    return { exit: "timeout", text: error.result.stderr + error.result.stdout, stdout: error.result.stdout }
  }
}

const objectsOf = (cluster: Cluster, namespace: string): JsonObject[] =>
  Object.values(resources)
    .flat()
    .flatMap((resource) => cluster.list<JsonObject>(resource, { namespace }))
    .filter((object) => isVisibleIn(namespace, object))

/** Compares the objects after as long as the reference ran. If they agree within another 65 seconds, the session can go on. */
async function settle(
  cluster: Cluster,
  namespace: string,
  restMs: number,
  expected: readonly JsonObject[],
): Promise<{ readonly state: Agreement; readonly differences: readonly string[] }> {
  const compare = (): string[] => stateDifference(expected, objectsOf(cluster, namespace))
  await cluster.advance(`${restMs}ms`)
  const differences = compare()
  if (differences.length === 0) return { state: "same", differences }
  for (const duration of ["3s", "12s", "20s", "30s"] as const) {
    await cluster.advance(duration)
    if (compare().length === 0) return { state: "late", differences }
  }
  return { state: "other state", differences: compare() }
}

/** Has a finding for each command up to the first after which the two clusters' objects differ. */
export async function replay(booted: Cluster, { seed, steps }: Session): Promise<readonly Finding[]> {
  const namespace = namespaceOf(seed)
  const cluster = await booted.fork()
  await cluster.run(
    `kubectl create namespace ${namespace}; kubectl config set-context --current --namespace=${namespace}; sleep 2`,
  )
  const expected: Record<string, JsonObject | null> = {}
  const findings: Finding[] = []
  const firstSeconds = cluster.now
  for (const [index, step] of steps.entries()) {
    // The real kubectl takes longer to start. Without catching up, retries would fall between other commands.
    const behindMs = Math.round((step.atMs ?? 0) - (cluster.now - firstSeconds) * 1000)
    if (behindMs > 0) await cluster.advance(`${behindMs}ms`)
    const before = objectsOf(cluster, namespace)
    const result = await kubectl(cluster, step).catch((cause: unknown) => {
      throw new Error(`step ${seed}.${index} stopped the simulation`, { cause })
    })
    const failedCleanly = result.exit !== 0 && stateDifference(before, objectsOf(cluster, namespace)).length === 0
    Object.assign(expected, step.changes)
    const { state, differences } = await settle(
      cluster,
      namespace,
      step.restMs,
      Object.values(expected).filter((object) => object !== null),
    )
    findings.push({
      id: `${seed}.${index}`,
      command: step,
      verdict: verdictOf(step, result, state, failedCleanly),
      differences: [...outputDifference(step.text, result.text), ...differences],
    })
    if (state === "other state") break
  }
  await cluster.close()
  return findings
}
