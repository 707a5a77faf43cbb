import { GitBranch } from "lucide-react"
import type { ComponentType, ReactNode } from "react"
import { OtherBranchContext } from "./scene.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { RendersInPlace } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import { compareWith, usePair } from "../../cluster/engine/compared-branch.ts"

/** One view of two branches at the same simulated time. Actions apply to the current branch, on the left. */
export function SideBySide({ view: View }: { readonly view: ComponentType }) {
  const t = useText()
  const { first, second } = usePair()
  const isReady = useWorld(({ otherBranch }) => otherBranch?.branch === second?.id)
  const isShown = useWorld(({ policy }) => policy.can.seeInternals)
  if (!first || !second) return null
  return (
    <div data-export className="grid size-full grid-cols-2 grid-rows-1 divide-x divide-line-strong">
      <Half title={t("views>pair>current", { name: first.name })} testId="branch-current">
        <View />
      </Half>
      <Half title={t("views>pair>other", { name: second.name })} testId="branch-other" control={<OtherBranchChoice />}>
        <OtherBranchContext value>
          {isReady ? (
            <View />
          ) : (
            <p className="p-3 text-muted">{t(isShown ? "views>loading" : "knowledge>hiddenView")}</p>
          )}
        </OtherBranchContext>
      </Half>
    </div>
  )
}

export function OtherBranchChoice(): ReactNode {
  const t = useText()
  const { second, others } = usePair()
  if (!second || others.length < 2) return null
  return (
    <select
      data-no-export
      aria-label={t("views>pair>choose")}
      value={second.id}
      className="rounded border border-line bg-canvas"
      onChange={(event) => compareWith(Number(event.currentTarget.value))}
    >
      {others.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  )
}

function Half({
  title,
  testId,
  control,
  children,
}: {
  readonly title: string
  readonly testId: string
  readonly control?: ReactNode
  readonly children: ReactNode
}) {
  const time = useWorld(({ now }) => timeText(now))
  return (
    <section aria-label={title} data-testid={testId} className="flex min-w-0 flex-col">
      <div className="flex h-6 shrink-0 items-center gap-1.5 bg-surface px-2 text-small">
        <GitBranch size={13} aria-hidden="true" />
        <strong className="truncate font-semibold">{title}</strong>
        {control}
        <span className="ml-auto text-muted">{time}</span>
      </div>
      <div className="min-h-0 flex-1">
        <RendersInPlace value>{children}</RendersInPlace>
      </div>
    </section>
  )
}
