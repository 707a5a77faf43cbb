// Commands that a learner may believe to have changed the cluster, and that have not.
import { prefixEnd } from "../../../core/base/table.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { modifiedKey } from "../../../machine/terminal/permissions.ts"
import type { Reason } from "../../../teaching/why/contract.ts"
import { reason } from "../../../teaching/why/not/diagnosis.ts"
import type { ClusterSnapshot } from "../../../teaching/why/not/snapshot.ts"
import { isApplied } from "../../../teaching/why/review/applied.ts"
import { errorOf } from "../../../world/cluster/outcomes.ts"
import { changes, isChange, isGiven } from "../../../teaching/coach/attempts.ts"
import { callsIn, commandsIn } from "../../../teaching/coach/command-line.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { rollbackToBrokenRevision } from "../../../teaching/why/review/rollback.ts"
import type { ReviewContext } from "../../../teaching/why/review/work.ts"

const errorMax = 260
const noise = /^(Warning:|error: timed out waiting|command terminated).*|^@@ [^]*/gm
const home = "/home/learner/"

const lineOf = ({ body }: Input): string => (body.type === "terminal/line" ? body.line : "")

/** A restart only puts the change before it into effect. */
const isRestart = (input: Input): boolean =>
  /^[^\n;&|]*\b(rollout restart|delete pods?)\b[^\n;&|]*$/.test(lineOf(input))

/** The command or manifest of the learner's last change. */
export function lastWritten(inputs: readonly Input[]): string {
  const body = inputs.findLast((input) => isChange(input) && !isRestart(input))?.body
  return body?.type === "terminal/line" ? (body.stdin ?? body.line) : ""
}

/** `given` are the commands in a lesson's text, which may be meant to fail. */
export function failedChange(kernel: Kernel, inputs: readonly Input[], given: readonly string[]): readonly Reason[] {
  const last = inputs.findLast((input) => isChange(input) && !isRestart(input))
  if (last?.body.type !== "terminal/line" || (isGiven(last, given) && !/ -[fk] /.test(last.body.line))) return []
  // The error may be that of another command in the line, such as a test of the change.
  const isFinal = changes(commandsIn(last.body.line).at(-1)?.join(" ") ?? "")
  return isFinal ? failureOf(kernel, last) : []
}

/** The error that a command has printed. */
export function failureOf(kernel: Kernel, { body }: Input): readonly Reason[] {
  const printed = (body.type === "terminal/line" ? (errorOf(kernel, body.run) ?? "") : "").replaceAll(noise, "")
  const error = printed
    .slice(Math.max(0, printed.search(/^error/im)))
    // kubectl quotes the whole patch or object before the reason.
    .replace(/^[^]*\\"[^]*[}\]]": /, "")
    .replaceAll(/^error: |\s+/gim, " ")
    .trim()
  if (error === "") return []
  return [reason("review/failed", { error: error.length > errorMax ? `${error.slice(0, errorMax)}…` : error }, "")]
}

/** A rollback that only removes fields leaves no trace in `managedFields`, so it is found by its command. */
export function uselessRollback(inputs: readonly Input[], ctx: ReviewContext): readonly Reason[] {
  const last = inputs.findLast(isChange)
  const undos = callsIn(last ? lineOf(last) : "").filter(({ verb }) => verb === "rollout undo")
  const names = new Set(undos.flatMap(({ args }) => args.flatMap((arg) => arg.split("/"))))
  return (ctx.list("deployments") as readonly ApiObject[])
    .filter(({ metadata }) => names.has(metadata.name))
    .flatMap((deployment) => rollbackToBrokenRevision(deployment, ctx))
}

/** The manifests and Dockerfiles on the laptop that were written after the last command that could have used them. */
export function unusedFiles(kernel: Kernel, inputs: readonly Input[], cluster: ClusterSnapshot): readonly Reason[] {
  const usesFiles = (input: Input): boolean =>
    (isChange(input) && /\b(k|kubectl|helm|docker|podman|scp|ssh) /.test(lineOf(input))) ||
    /\.sh\b|^(ba)?sh |^\.\//.test(lineOf(input))
  const since = inputs[inputs.findLastIndex((input) => usesFiles(input) || input.body.type === "terminal/type") + 1]?.at
  const disk = kernel.hosts.find(({ spec }) => spec.name === "laptop")?.disk.view
  if (since === undefined || !disk) return []
  // Git writes files too, and a push may be what deploys them.
  const isInRepository = (path: string): boolean =>
    [...path.matchAll(/\//g)].some(({ index }) => disk.has(`${path.slice(0, index)}/.git/HEAD`))
  const prefix = modifiedKey(home)
  return [...disk.entries(prefix, prefixEnd(prefix))]
    .filter(([, at]) => Number(at) >= kernel.setup.epochMicros + since)
    .flatMap(([key]) => {
      const path = key.slice(prefix.length)
      if (isInRepository(home + path)) return []
      if (path.endsWith("Dockerfile")) return [reason("review/not-built", { path }, "")]
      const text = String(disk.get(home + path))
      return isToBeApplied(path, text) && !isApplied(text, cluster) ? [reason("review/not-applied", { path }, "")] : []
    })
}

/** An exported object, which has a UID, may be a backup. A chart's templates are installed. */
const isToBeApplied = (path: string, text: string): boolean =>
  path.endsWith("kustomization.yaml") ||
  (/\.ya?ml$/.test(path) && !path.includes("templates/") && /^metadata:/m.test(text) && !/^ +uid:/m.test(text))
