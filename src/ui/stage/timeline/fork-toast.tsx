import { GitBranch } from "lucide-react"
import { useEffect, useRef, useState } from "react"
import type { BranchView } from "../../../worker/protocol/time.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { showBranch } from "./show-branch.ts"
import { DismissButton } from "../../widgets/dismiss-button.tsx"

const shownMillis = 10_000

/** Announces a new branch, notes that its parent is unchanged, and offers to go back. */
export function ForkToast() {
  const t = useText()
  const [fresh, dismiss] = useFreshBranch()
  const parent = useWorld(({ timeline }) => timeline?.branches.find(({ id }) => id === fresh?.parent))
  if (!fresh) return null
  return (
    <output
      className="floating appear pointer-events-auto flex max-w-full items-center gap-2 py-px pr-1 pl-3"
      data-testid="fork-toast"
    >
      <GitBranch size={15} aria-hidden="true" className="shrink-0 text-accent" />
      <span className="min-w-0 truncate">
        <strong className="font-semibold">{t("branches>began", { name: fresh.name })}</strong>{" "}
        {parent && t("branches>stays", { name: parent.name })}
      </span>
      {parent && (
        <button
          type="button"
          className="shrink-0 rounded px-2 py-1 font-medium text-accent hover:bg-hover"
          onClick={() => showBranch(parent)}
          data-testid="fork-back"
        >
          {t("branches>back", { name: parent.name })}
        </button>
      )}
      <DismissButton label={t("branches>dismiss")} onClick={dismiss} />
    </output>
  )
}

/**
 * The current branch, for `shownMillis` after the user created it. Branches that a newly opened cluster already has do
 * not count.
 */
function useFreshBranch(): [fresh: BranchView | undefined, dismiss: () => void] {
  const shown = useWorld(({ timeline, branch }) => timeline?.branches.find(({ id }) => id === branch))
  const booted = useWorld((state) => state.booted)
  const branches = useWorld(({ timeline }) => timeline?.branches)
  const known = useRef<{ readonly of: unknown; readonly ids: Set<number> }>({ of: undefined, ids: new Set() })
  const [fresh, setFresh] = useState<number>()
  useEffect(() => {
    if (!branches) return
    if (known.current.of !== booted) known.current = { of: booted, ids: new Set(branches.map(({ id }) => id)) }
    else if (shown && !known.current.ids.has(shown.id)) setFresh(shown.id)
    for (const { id } of branches) known.current.ids.add(id)
  }, [branches, booted, shown])
  useEffect(() => {
    if (fresh === undefined) return undefined
    const timer = setTimeout(() => setFresh(undefined), shownMillis)
    return () => clearTimeout(timer)
  }, [fresh])
  return [shown?.id === fresh ? shown : undefined, () => setFresh(undefined)]
}
