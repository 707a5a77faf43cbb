import { GitBranch } from "lucide-react"
import { useState } from "react"
import { useWorld } from "../../cluster/engine/world.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useSettings, setBranchesOpen } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { barButton } from "../../widgets/bar-button.tsx"

const BranchesWindow = lazyComponent(async () => (await import("./branches-window.tsx")).BranchesWindow)

/** The button that names the current branch, and opens the list of all. It appears with the second branch. */
export function Branches() {
  const t = useText()
  const [button, setButton] = useState<HTMLElement | null>(null)
  const open = useSettings(({ branchesOpen }) => branchesOpen)
  const name = useWorld(({ timeline, branch }) => timeline?.branches.find(({ id }) => id === branch)?.name)
  const count = useWorld(({ timeline }) => timeline?.branches.length ?? 0)
  // Once shown, the button stays, so that the focus can return to it.
  if (name === undefined || (count < 2 && !open && !button)) return null
  return (
    <>
      <button
        ref={setButton}
        type="button"
        aria-haspopup="dialog"
        aria-expanded={open}
        aria-keyshortcuts="B"
        title={t("branches>open", { name })}
        className={`${barButton} ml-auto`}
        onClick={() => setBranchesOpen(!open)}
        data-testid="branches"
      >
        <GitBranch
          size={14}
          strokeWidth={1.75}
          aria-hidden="true"
          className={count > 1 ? "text-accent" : "text-muted"}
        />
        <span className="compact:sr-only">{t("branches>title")}</span>{" "}
        <span className={count > 1 ? "max-w-56 truncate font-medium @max-[1200px]:sr-only" : "sr-only"}>{name}</span>
        {count > 1 && <span className="text-tiny text-muted">{count}</span>}
      </button>
      {open && button && <BranchesWindow button={button} />}
    </>
  )
}
