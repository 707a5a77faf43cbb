import type { Micros } from "../../../core/base/time.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { scrubTo } from "../../tools/actions/scrub.ts"

/** Shows a simulated time of day. Clicking it moves the simulation to that time, unless an exam forbids rewinding. */
export function TimeLink({ at }: { readonly at: Micros }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const canRewind = useCan("rewind")
  if (!canRewind) return <span className="font-mono text-tiny">{clockText(epoch, at)}</span>
  return (
    <button
      type="button"
      title={t("scenario>moment")}
      className="rounded font-mono text-tiny text-accent tabular-nums underline decoration-1 underline-offset-2 hover:decoration-2"
      onClick={() => scrubTo(at)}
      data-testid="moment"
    >
      {clockText(epoch, at)}
    </button>
  )
}
