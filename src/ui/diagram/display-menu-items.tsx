import * as Dropdown from "@radix-ui/react-dropdown-menu"
import { ChevronRight } from "lucide-react"
import type { ReactNode } from "react"
import { cardFacts, diagramParts, messageLevels, wordings } from "../../world/scenarios/direction.ts"
import { itemStyle } from "../widgets/menu-items.tsx"
import { useText } from "../text.ts"
import { Choice, MenuHeading, RadioChoice } from "../widgets/menu.tsx"
import { chooseDisplay, useDisplay } from "./direction.ts"

/** The section of the View menu that says what the diagram draws. */
export function DisplayMenuItems(): ReactNode {
  const t = useText()
  const { parts, facts, messages, wording } = useDisplay()
  const toggled = <T,>(all: readonly T[], chosen: readonly T[], item: T, isOn: boolean): readonly T[] =>
    all.filter((each) => (each === item ? isOn : chosen.includes(each)))
  return (
    <>
      <MenuHeading>{t("views>display>title")}</MenuHeading>
      <Submenu name="parts">
        {diagramParts.map((part) => (
          <Choice
            key={part}
            on={parts.includes(part)}
            change={(isOn) => chooseDisplay({ show: toggled(diagramParts, parts, part, isOn) })}
          >
            {t(`views>display>part>${part}`)}
          </Choice>
        ))}
      </Submenu>
      <Submenu name="facts">
        {cardFacts.map((fact) => (
          <Choice
            key={fact}
            on={facts.includes(fact)}
            change={(isOn) => chooseDisplay({ facts: toggled(cardFacts, facts, fact, isOn) })}
          >
            {t(`views>display>fact>${fact}`)}
          </Choice>
        ))}
      </Submenu>
      <Submenu name="messages">
        <Dropdown.RadioGroup value={messages}>
          {messageLevels.map((level) => (
            <RadioChoice key={level} value={level} onSelect={() => chooseDisplay({ messages: level })}>
              {t(`views>display>level>${level}`)}
            </RadioChoice>
          ))}
        </Dropdown.RadioGroup>
        <MenuHeading>{t("views>display>labels")}</MenuHeading>
        <Dropdown.RadioGroup value={wording}>
          {wordings.map((each) => (
            <RadioChoice key={each} value={each} onSelect={() => chooseDisplay({ wording: each })}>
              {t(`views>display>wording>${each}`)}
            </RadioChoice>
          ))}
        </Dropdown.RadioGroup>
      </Submenu>
    </>
  )
}

function Submenu({
  name,
  children,
}: {
  readonly name: "parts" | "facts" | "messages"
  readonly children: ReactNode
}): ReactNode {
  const t = useText()
  return (
    <Dropdown.Sub>
      <Dropdown.SubTrigger className={`${itemStyle} pl-8 data-[state=open]:bg-hover`} data-testid={`display-${name}`}>
        <span className="grow">{t(`views>display>${name}`)}</span>
        <ChevronRight size={14} strokeWidth={1.75} aria-hidden="true" className="text-muted" />
      </Dropdown.SubTrigger>
      <Dropdown.Portal>
        <Dropdown.SubContent
          // On a phone there is no room beside the menu, so the submenu lies over it.
          sideOffset={innerWidth < 560 ? -200 : 4}
          collisionPadding={8}
          className="floating appear z-40 max-h-(--radix-dropdown-menu-content-available-height) overflow-y-auto p-1"
        >
          {children}
        </Dropdown.SubContent>
      </Dropdown.Portal>
    </Dropdown.Sub>
  )
}
