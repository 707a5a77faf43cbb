import { useText } from "../../widgets/text.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { edit } from "./runner/actions.ts"
import type { InvalidScenario } from "../../navigation/screen.ts"

/** The errors in a scenario file, by line and field. */
export function ScenarioErrors({ file, text, problems }: InvalidScenario) {
  const t = useText()
  return (
    <div role="alert" className="grid gap-2.5" data-testid="broken">
      <p className="font-medium">{t("scenario>broken", { file })}</p>
      <ul className="grid gap-2 text-small">
        {problems.map(({ line, path, message }) => (
          <li key={`${line} ${path} ${message}`} className="wrap-anywhere">
            <span className="block text-muted">{t("scenario>problem", { line })}</span>
            {path !== "" && <code translate="no">{path}</code>} {message}
          </li>
        ))}
      </ul>
      <ButtonRow>
        <Button variant="primary" onClick={() => void edit(text)}>
          {t("scenario>fixInEditor")}
        </Button>
      </ButtonRow>
    </div>
  )
}
