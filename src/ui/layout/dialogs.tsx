import { useKeeping } from "../keep/keeping.ts"
import { late } from "../late.tsx"
import { useSettings } from "../state/settings.ts"
import { useSurveyAsked } from "../survey/asked.ts"
import { useRemoval } from "../topology/removal.ts"

const Palette = late(async () => (await import("../palette/palette.tsx")).Palette)
const Help = late(async () => (await import("./help.tsx")).Help)
const Glossary = late(async () => (await import("../glossary/glossary-dialog.tsx")).GlossaryDialog)
const FreshCluster = late(async () => (await import("./new-cluster.tsx")).FreshCluster)
const Share = late(async () => (await import("../keep/share.tsx")).Share)
const Remove = late(async () => (await import("../topology/remove.tsx")).Remove)
const Survey = late(async () => (await import("../survey/survey.tsx")).Survey)

/** Renders the open dialog. */
export function Windows() {
  const open = useSettings((state) => state.open)
  const shares = useKeeping(({ shareOpen }) => shareOpen)
  const removal = useRemoval()
  const survey = useSurveyAsked()
  return (
    <>
      {open === "palette" && <Palette />}
      {open === "help" && <Help />}
      {open === "glossary" && <Glossary />}
      {open === "fresh" && <FreshCluster />}
      {shares && <Share />}
      {removal && <Remove removal={removal} />}
      {survey.open && <Survey part={survey.part} />}
    </>
  )
}
