import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { lectureActions } from "../../tools/actions/lecture-actions.ts"
import { menuAction } from "../../tools/actions/page-actions.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { timeText } from "../../cluster/engine/time-text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { itemStyle, MenuItems } from "../../widgets/menu-items.tsx"
import { Menu, MenuHeading } from "../../widgets/menu.tsx"
import { visitMoment } from "./edit.ts"
import { nameOf } from "./script.ts"

export function LectureItems(): ReactNode {
  const t = useText()
  const moments = useWorld((state) => state.moments)
  const actions = Object.entries(lectureActions).filter(([, { isPossible }]) => isPossible())
  return (
    <>
      <MenuItems actions={actions.map(([id, action]) => menuAction(t, id, action))} />
      <MenuHeading>{t(moments.length > 0 ? "lecture>goTo" : "lecture>about")}</MenuHeading>
      {moments.map((moment, i) => (
        <Dropdown.Item key={i} className={itemStyle} onSelect={() => visitMoment(moment)} data-testid="moment">
          <span className="w-4 shrink-0 text-muted">{i + 1}</span>
          <span className="min-w-0 flex-1 truncate">{nameOf(moment, i)}</span>
          <span className="font-mono text-tiny text-muted">{timeText(moment.at)}</span>
        </Dropdown.Item>
      ))}
    </>
  )
}

export const LectureMenu = (props: MenuProps): ReactNode => (
  <Menu {...props} side="top" className="w-[min(340px,calc(100vw-16px))]">
    <LectureItems />
  </Menu>
)
