import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { cardFacts, diagramParts, messageLevels, wordings } from "../../../world/scenarios/direction.ts"
import { useText } from "../../widgets/text.ts"
import { Choice, MenuHeading, RadioChoice, Submenu } from "../../widgets/menu.tsx"
import { chooseDisplay, useDisplay } from "./direction.ts"

/** The section of the diagram's menu that says what the diagram draws. */
export function DisplayMenuItems(): ReactNode {
  const t = useText()
  const { parts, facts, messages, wording } = useDisplay()
  const toggled = <T,>(all: readonly T[], chosen: readonly T[], item: T, isOn: boolean): readonly T[] =>
    all.filter((each) => (each === item ? isOn : chosen.includes(each)))
  return (
    <>
      <Submenu id="display-parts" name={t("views>display>parts")}>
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
      <Submenu id="display-facts" name={t("views>display>facts")}>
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
      <Submenu id="display-messages" name={t("views>display>messages")}>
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
