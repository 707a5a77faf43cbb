import type { ReactNode } from "react"
import { openDialog } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

/** The editor's button for "Test my manifest". */
export function TestButton({ disabled }: { readonly disabled: boolean }): ReactNode {
  const t = useText()
  return (
    <Button
      disabled={disabled}
      title={t("resilience>hint")}
      data-testid="test-manifest"
      variant="secondary"
      className="mr-1"
      onClick={() => openDialog("manifest-test")}
    >
      {t("resilience>button")}
    </Button>
  )
}
