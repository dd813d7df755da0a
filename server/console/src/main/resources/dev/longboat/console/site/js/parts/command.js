import { html, useState } from '../view.js';
import { brief, visible } from '../bytes.js';
import { text } from '../strings.js';
import { Button } from './basics.js';

/** The shells of Windows take double quotes, before which backslashes count in pairs. */
const forWindows = (word) => `"${word.replace(/(\\+)(?="|$)/g, '$1$1').replaceAll('"', '""')}"`;
const forPosix = (word) => `'${word.replaceAll("'", "'\\''")}'`;

/** A word as a shell of the browser's system takes it. */
const quoted = (word) => (/^[\w./:@-]+$/.test(word) ? word : navigator.userAgent.includes('Windows') ? forWindows(word) : forPosix(word));

/** A command of lbclient. If a word has bytes that cannot be typed, all are written with escapes, and `-e` says so. */
export function commandLine(...given) {
  const words = given.map(String);
  const isPlain = words.every((word) => visible(word) === word);
  const escaped = (word) => visible(word.replaceAll('\\', '\\\\'));
  return ['lbclient', ...(isPlain ? words : ['-e', ...words.map(escaped)])].map(quoted).join(' ');
}

/** A command for one key. If that looks like an option, it stands behind the end of the options. */
export const keyCommand = (verb, key, ...options) =>
  key.startsWith('-') ? commandLine(verb, ...options, '--', key) : commandLine(verb, key, ...options);

/** Shows the `lbclient` command for what is on the screen, with a button that copies it. */
export function Command({ line, label = text.copy }) {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    await navigator.clipboard.writeText(line);
    setCopied(true);
    setTimeout(() => setCopied(false), 1500);
  };
  return html`
    <div class="command">
      <code>${brief(line, 1000)}</code>
      ${navigator.clipboard && html`
        <${Button} icon=${isCopied ? 'done' : 'copy'} label=${isCopied ? text.copied : label} onClick=${copy} />`}
    </div>`;
}
