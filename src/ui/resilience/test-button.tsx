import { useState, type ReactNode } from "react"
import { lazyComponent } from "../lazy.tsx"
import { useText } from "../text.ts"

const TestWindow = lazyComponent(async () => (await import("./test-window.tsx")).TestWindow, { heavy: true })

/** The editor's button for "Test my manifest". */
export function TestButton({ disabled }: { readonly disabled: boolean }): ReactNode {
  const t = useText()
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <button
        type="button"
        disabled={disabled}
        title={t("resilience>hint")}
        data-testid="test-manifest"
        className="mr-1 rounded-card border border-line px-2 py-[3px] text-small hover:bg-hover disabled:opacity-50"
        onClick={() => setOpen(true)}
      >
        {t("resilience>button")}
      </button>
      {isOpen && <TestWindow close={() => setOpen(false)} />}
    </>
  )
}
