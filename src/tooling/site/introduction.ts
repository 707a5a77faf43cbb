// What Orrery is and where to go, for `lessons/` and for `/` without JavaScript. The installed CLI uses this module too.
import { introductionText as text } from "../../messages/manual.ts"
import { defaultPreviewImage, type Preview, type Root } from "./header.ts"

export const lessonsIndexPath = "lessons/index.html"

export const sitePreview: Preview = { description: text.about, image: defaultPreviewImage }

const needsScript = `<p>${text.needsScript}</p>`
export const startLink = (root: Root): string => `<p class="try"><a class="run" href="${root}">${text.start}</a></p>`

const introduction = (root: Root, start: string): string => `<h1>${text.title}</h1>
<p>${text.about}</p>
${start}
<ul>
<li data-section="course"><a href="${root}${lessonsIndexPath}#lessons">${text.lessons}</a>: ${text.lessonsHint}</li>
<li data-section="answers"><a href="${root}answers/index.html">${text.answers}</a>: ${text.answersHint}</li>
<li data-section="manual"><a href="${root}manual/index.html">${text.manual}</a>: ${text.manualHint}</li>
</ul>`

/** `/` shows this only without JavaScript, so it does not lead to the simulator. */
export const firstPageIntroduction: string = introduction("./", needsScript)

export const lessonsIntroduction: string = introduction("../", `${startLink("../")}<noscript>${needsScript}</noscript>`)
