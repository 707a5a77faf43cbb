import type { ComponentProps } from "react"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { keyOf, type PageAction } from "./page-actions.ts"
import { Button } from "../../widgets/button.tsx"

/** An icon button for a page action. Its icon, label and shortcut default to the action's. */
export function PageButton({
  action,
  ...rest
}: { readonly action: PageAction } & Partial<ComponentProps<typeof IconButton>>) {
  const t = useText()
  return <IconButton icon={action.icon} label={t(action.does)} press={keyOf(action)} onClick={action.run} {...rest} />
}

/** A labelled button for a page action, which an empty view offers as the next step. */
export function PageOffer({ action }: { readonly action: PageAction }) {
  const t = useText()
  return (
    <Button icon={action.icon} variant="secondary" className="mt-2.5" onClick={action.run}>
      {t(action.does)}
    </Button>
  )
}
