import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { BookA, ExternalLink } from "lucide-react"
import { useId, type ReactNode } from "react"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { visit } from "../../cluster/engine/visit.ts"
import { useText } from "../../widgets/text.ts"
import { findTerm } from "./find.ts"
import { openDialog } from "../../view-state/settings.ts"

const openGlossary = (): void => openDialog("glossary")

/** Text that shows the glossary's definition of `name` when clicked. An unknown name leaves the text plain. */
export function Term({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  const t = useText()
  const definitionId = useId()
  const entry = findTerm(name)
  if (!entry) return children
  return (
    <Dropdown.Root modal={false}>
      <Dropdown.Trigger
        className="inline text-left underline decoration-accent decoration-dotted underline-offset-3 hover:text-accent"
        data-testid={`term-${entry.id}`}
      >
        {children}
      </Dropdown.Trigger>
      <Dropdown.Portal>
        <Dropdown.Content
          align="start"
          sideOffset={4}
          collisionPadding={8}
          aria-describedby={definitionId}
          className="floating appear z-40 w-76 p-1"
          data-testid="definition"
        >
          <Dropdown.Label id={definitionId} className="px-2 py-1.5">
            <strong className="block font-semibold">{entry.term}</strong>
            {entry.definition}
          </Dropdown.Label>
          <Dropdown.Separator className="my-1 h-px bg-line" />
          <MenuItems
            actions={[
              { id: "term-docs", icon: ExternalLink, name: t("glossary>docs"), run: () => visit(entry.url) },
              { id: "term-glossary", icon: BookA, name: t("glossary>open"), run: openGlossary },
            ]}
          />
        </Dropdown.Content>
      </Dropdown.Portal>
    </Dropdown.Root>
  )
}
