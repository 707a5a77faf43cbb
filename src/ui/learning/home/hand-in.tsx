import { FileUp } from "lucide-react"
import { useState, type ReactNode } from "react"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

const HandInWindow = lazyComponent(async () => (await import("./hand-in-window.tsx")).HandInWindow)

/** The button with which a student downloads all their work as one file. */
export function HandIn({ primary = false }: { readonly primary?: boolean }): ReactNode {
  const t = useText()
  const [isOpen, setOpen] = useState(false)
  return (
    <>
      <Button
        icon={FileUp}
        variant={primary ? "primary" : "secondary"}
        onClick={() => setOpen(true)}
        data-testid="hand-in"
      >
        {t("handIn>open")}
      </Button>
      {isOpen && <HandInWindow close={() => setOpen(false)} />}
    </>
  )
}
