import { useState, type ReactNode } from "react"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

const TestWindow = lazyComponent(async () => (await import("./test-window.tsx")).TestWindow, { heavy: true })

/** The editor's button for "Test my manifest". */
export function TestButton({ disabled }: { readonly disabled: boolean }): ReactNode {
  const t = useText()
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button
        disabled={disabled}
        title={t("resilience>hint")}
        data-testid="test-manifest"
        variant="secondary"
        className="mr-1"
        onClick={() => setOpen(true)}
      >
        {t("resilience>button")}
      </Button>
      {isOpen && <TestWindow close={() => setOpen(false)} />}
    </>
  )
}
