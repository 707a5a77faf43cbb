import { FileText, Folder } from "lucide-react"
import type { ReactNode } from "react"
import type { Action } from "../../widgets/action.ts"
import { useText } from "../../widgets/text.ts"
import { Menu, MenuHeading, MenuSeparator, Submenu } from "../../widgets/menu.tsx"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { allExamples, exampleGroups, type ExampleGroup } from "./example-groups.ts"

export function ExamplesMenu(props: MenuProps): ReactNode {
  const t = useText()
  const actionsOf = (group: ExampleGroup): readonly Action[] =>
    allExamples(t)
      .filter((example) => example.group === group)
      .map(({ id, title, load }) => ({ id, icon: FileText, name: title, run: () => void load() }))
  return (
    <Menu {...props} align="start" className="max-w-[min(340px,100vw-16px)]">
      <MenuHeading>{t("editor>examplesTitle")}</MenuHeading>
      <MenuItems actions={actionsOf("first")} />
      <MenuSeparator />
      {exampleGroups.map((group) => (
        <Submenu key={group} id={`examples-${group}`} icon={Folder} name={t(`editor>exampleGroup>${group}`)}>
          <MenuItems actions={actionsOf(group)} />
        </Submenu>
      ))}
      <p className="px-2 pt-1.5 pb-1 text-tiny text-muted">{t("editor>replaces")}</p>
    </Menu>
  )
}
