// https://helm.sh/docs/topics/charts_hooks/
import { byText } from "../../core/api/go-json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Run } from "../../machine/command-kit/effects.ts"
import { failureOf, withContext } from "../../machine/command-kit/error-context.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Cluster } from "./cluster.ts"
import { createObject, deleteObject, targetsOf } from "./objects.ts"
import { waitFor } from "./readiness.ts"
import { timestamp, type Hook, type Release } from "./release.ts"
import { updateRecord } from "./storage.ts"

/** Creates the hooks of an event one after the other, and waits for each Job or Pod to complete. */
export function* runHooks(cluster: Cluster, release: Release, event: string, timeout: Micros): Run<void> {
  const hooks = (release.hooks ?? [])
    .filter(({ events }) => events.includes(event))
    .toSorted((a, b) => (a.weight ?? 0) - (b.weight ?? 0) || byText(a.name, b.name))

  function* deleteByPolicy(some: readonly Hook[], policy: string): Run<void> {
    for (const { kind, manifest, delete_policies: policies = ["before-hook-creation"] } of some) {
      if (kind === "CustomResourceDefinition" || !policies.includes(policy)) continue
      const targets = yield* targetsOf(cluster, manifest)
      for (const target of targets) yield* deleteObject(cluster, target)
      yield* waitFor(cluster, targets, "deleted", timeout)
    }
  }

  function* run({ manifest, path }: Hook): Run<void> {
    const targets = yield* targetsOf(cluster, manifest)
    for (const target of targets)
      yield* withContext(
        `warning: Hook ${event} ${path} failed`,
        createObject(cluster, target, release.apply_method === "ssa"),
      )
    yield* waitFor(cluster, targets, "completed", timeout)
  }

  for (const [index, hook] of hooks.entries()) {
    cluster.discovery.invalidate()
    yield* deleteByPolicy([hook], "before-hook-creation")
    hook.last_run = { started_at: yield* timestamp(), phase: "Running" }
    yield* updateRecord(cluster, release)
    const failure = yield* failureOf(run(hook))
    hook.last_run = {
      ...hook.last_run,
      completed_at: yield* timestamp(),
      phase: failure === undefined ? "Succeeded" : "Failed",
    }
    if (failure === undefined) continue
    yield* deleteByPolicy([hook], "hook-failed")
    yield* deleteByPolicy(hooks.slice(0, index), "hook-succeeded")
    throw commandError(failure)
  }
  yield* deleteByPolicy(hooks.toReversed(), "hook-succeeded")
}
