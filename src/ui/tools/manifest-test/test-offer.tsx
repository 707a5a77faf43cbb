import type { ReactNode } from "react"
import { isSystemNamespace } from "../../cluster/engine/addon-namespaces.ts"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { openDialog } from "../../view-state/settings.ts"
import { Press, Strip } from "../../widgets/strip.tsx"
import { useText } from "../../widgets/text.ts"
import { useDraft } from "../editor/draft.ts"

/** A Pod that is only starting is ready by then. */
const startMillis = 5_000

/** Errors that a text written for another cluster, or copied with more than its YAML, gets from an empty one. */
const foreignError = /not found|no matches for kind|failed to allocate|should not be set|error (parsing|converting)/

/** A Pod that is unknown or terminating has started, so its text is not at fault. */
const stuckLooks: ReadonlySet<string> = new Set(["starting", "notReady", "failed"])

/** After any other change, such as a crash of a node, the text may not be why a Pod is stuck. */
const isLastChange = (line: string | undefined, { marks, now }: World): boolean =>
  line !== undefined && marks.findLast(({ tone, at }) => tone === "learner" && at <= now)?.about["line"] === line

function hasStuckObject({ pods, ofPlural }: World): boolean {
  const count = (plural: string): number => ofPlural.get(plural)?.size ?? 0
  const isStuck = [...pods.values()].some(
    ({ namespace, look }) => !isSystemNamespace(namespace) && stuckLooks.has(look),
  )
  return isStuck || (count("ingresses") > 0 && count("ingressclasses") === 0)
}

/** Apply is faithful to the sandbox's empty cluster. When that may be what stops a text, this offers the test. */
export function TestOffer(): ReactNode {
  const t = useText()
  const applied = useDraft(({ applied: last, text }) => (last?.text === text ? last : undefined))
  const isStuck = useDelayedFlag(
    useWorld((state) => isLastChange(applied?.finished.line, state) && hasStuckObject(state)),
    startMillis,
  )
  if (!applied) return null
  const isForeign = foreignError.test(applied.finished.stderr) || /^\s*resourceVersion:/m.test(applied.text)
  if (!isForeign && !isStuck) return null
  return (
    <Strip text={t("resilience>foreign")} data-testid="test-offer">
      <Press text={t("resilience>title")} press={() => openDialog("manifest-test")} />
    </Strip>
  )
}
