import { sha256 } from '../sha256.js';

/** The SHA-256 of each guard file that a release has installed. A drop-in is hashed with `@DATA_DIR@` in it. */
const RELEASED: Readonly<Record<string, readonly string[]>> = {
  'fleet-role-is.sh': [
    'c9a2a899c374715b285e69fb6865c19c14497707b2aec852c9d6b02ecb627c17',
    '80206a1b15f166f885139a95479767e358e9d20e1f59e04e2b736fc675bc06d8',
    '48a63bc9bc3198e32974236353ea992884c3711d0e32132b7fcb3ed33a5f7703',
  ],
  'node-entrypoint.sh': [
    'c20310700c7b883d75a0a507ca4e2639d87ec681612a27a0e651217e81a278e6',
    'ac7d478a8e7dd773355f3afbb013b843f625d697e56e18f96ff1ca0b69cc951f',
    '5e4c47f51c6584a8822d686e6b20ef99f871f6acf855d6021fe78534695322f9',
  ],
  'fleet-role.conf': [
    '84e40320ef71781d744c31498d642661a1fc335c9b91e37aee0acd03293a9c85',
    '00364caacb42ba6f9341a95e2869a123e6a9cb02c210fa7f97f7cb5f987b4640',
    '39415a68918b3050773919685f2c4ea120f93ef3c261abe91d047bb2478c1309',
    '506af54058a71011f770be13b4f1b0164b5e91fa7fc202fbc43bf4d8eee6216b',
  ],
};

/** Whether the guard file at `path` is exactly as an earlier release wrote it. */
export function isReleased(path: string, text: string): boolean {
  return RELEASED[path.replace(/.*\//, '')]?.includes(sha256(text)) === true;
}
