import type { Advice } from "./contract.ts"
import { givenIn } from "./lesson.ts"
import * as rules from "./rules/index.ts"
import type { ClusterFacts, CommandSituation } from "./situation.ts"

function firstOf<S>(
  list: readonly ((situation: S) => Advice | undefined)[],
  situation: S | undefined,
): Advice | undefined {
  if (situation === undefined) return undefined
  for (const rule of list) {
    const advice = rule(situation)
    if (advice) return { ...advice, rule: rule.name }
  }
  return undefined
}

/** The advice for a situation. Without `cluster`, only the rules that cannot see the cluster are asked. */
export function advise(command: CommandSituation, cluster: ClusterFacts | undefined): Advice | undefined {
  // The coach expands nothing, so it does not know where a command with `-n $NAME` has looked.
  const knowsNamespace = command.calls.every(({ flags }) => !/[$`]/.test(flags.get("namespace") ?? ""))
  const situation = cluster && knowsNamespace ? { ...command, cluster } : undefined
  if (command.line === "") return firstOf(rules.aboutTheTask, situation)
  if (command.phase === "running" || command.phase === "waiting")
    return (
      firstOf(rules.whileRunning, command) ??
      firstOf(rules.whileDeleting, situation) ??
      (command.phase === "waiting"
        ? (firstOf(rules.whileBlocked, situation) ?? firstOf(rules.whileWaiting, command))
        : undefined)
    )
  const given = givenIn(command).filter(({ host }) => host === command.host)
  if (given.some(({ fails, place }) => fails && place === "current")) return undefined
  if (command.phase === "settled") {
    if (given.length > 0) return firstOf(rules.aboutGivenEffects, situation)
    return firstOf(command.lesson?.goal ? rules.aboutEffectsInTask : rules.aboutEffects, situation)
  }
  const advice =
    firstOf(rules.aboutTheLine, command) ??
    firstOf(rules.aboutTheCluster, situation) ??
    firstOf(rules.lastResorts, command)
  // An empty list is often what a lesson's own command is meant to show.
  const isAsPlanned = given.some(({ place }) => place === "current") && command.output.startsWith("No resources found")
  return isAsPlanned ? undefined : advice
}
