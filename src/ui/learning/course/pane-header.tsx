import { ArrowLeft, Check, Link } from "lucide-react"
import { useState } from "react"
import { refuse } from "../../cluster/engine/world.ts"
import { copyText } from "../../platform/clipboard.ts"
import { packageHost } from "../../platform/package-host.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { pageLink, targetOf, type Linked } from "./page-link.ts"
import { TitleSlot } from "../../widgets/slot.tsx"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { openCourseHome } from "../../navigation/links.ts"

interface Props {
  readonly title: string
  /** What "Copy link" links to. */
  readonly item?: Linked | undefined
}

/** The title of a lesson or a drill: in the page's header, or else above its text. */
export function PaneHeader({ title, item }: Props) {
  const t = useText()
  const link = item && linkTo(item)
  return (
    <TitleSlot.Content fallbackClassName="flex min-h-8 items-center px-3 in-data-start-page:pt-4 in-data-start-page:text-xl compact:px-1">
      {isEmbedded && !packageHost && (
        <IconButton icon={ArrowLeft} label={t("course>back")} onClick={openCourseHome} data-testid="all-lessons" />
      )}
      <h2 className="min-w-0 truncate px-2 font-semibold in-data-start-page:whitespace-normal">{title}</h2>
      {link !== undefined && <CopyLink key={link} link={link} />}
    </TitleSlot.Content>
  )
}

/** Undefined for local files, which open only in this browser. */
export function linkTo(item: Linked): string | undefined {
  const { parameter, target, isLocal } = targetOf(item)
  return isLocal || packageHost ? undefined : pageLink(parameter, target)
}

function CopyLink({ link }: { readonly link: string }) {
  const t = useText()
  const [copied, setCopied] = useState(false)
  const copy = (): void =>
    void copyText(link).then(
      () => setCopied(true),
      () => refuse({ message: t("course>copyFailed", { link }) }),
    )
  return (
    <>
      <IconButton
        icon={copied ? Check : Link}
        label={t(copied ? "course>linkCopied" : "course>copyLink")}

        onClick={copy}
        onBlur={() => setCopied(false)}
        data-testid="copy-course-link"
      />
      <output className="sr-only">{copied && t("course>linkCopied")}</output>
    </>
  )
}
