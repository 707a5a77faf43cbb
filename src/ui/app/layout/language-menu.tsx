import * as Dropdown from "@radix-ui/react-dropdown-menu"
import type { ReactNode } from "react"
import { bestLanguage, languageAttributes, undetermined } from "../../../core/base/language.ts"
import { chooseLanguage, requestedLanguage } from "../../learning/course/language.ts"
import { useLanguages } from "../../learning/course/use-languages.ts"
import { useText } from "../../widgets/text.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { Menu, RadioChoice } from "../../widgets/menu.tsx"
import { reloadAt } from "../address/history.ts"

/** A language's name in that language, so that its readers find it. */
function nameOf(tag: string): string {
  try {
    const name = new Intl.DisplayNames(tag, { type: "language" }).of(tag) ?? tag
    return name.charAt(0).toUpperCase() + name.slice(1)
  } catch {
    return tag
  }
}

export function LanguageChoices(): ReactNode {
  const t = useText()
  const languages = useLanguages()
  return (
    <Dropdown.RadioGroup
      value={bestLanguage(requestedLanguage(), languages) ?? languages[0] ?? ""}
      aria-label={t("app>language")}
    >
      {languages.map((tag) => (
        <RadioChoice key={tag} value={tag} onSelect={() => reloadAt(chooseLanguage(tag))}>
          {tag === undetermined ? (
            t("app>originalLanguage")
          ) : (
            <span translate="no" {...languageAttributes(tag)}>
              {nameOf(tag)}
            </span>
          )}
        </RadioChoice>
      ))}
    </Dropdown.RadioGroup>
  )
}

export const LanguageMenu = (props: MenuProps): ReactNode => (
  <Menu {...props}>
    <LanguageChoices />
  </Menu>
)
