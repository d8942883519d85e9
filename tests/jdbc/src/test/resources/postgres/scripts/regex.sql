-- Every pattern on every text: the matches, their groups, and the texts between them.
CREATE TABLE sample (id SERIAL PRIMARY KEY, s TEXT)
INSERT INTO sample (s) VALUES (''), ('abcd'), ('aaab ab'), ('abc01234xyz'), ('weeknights'),
  ('Jo.Ö@x-y.org'), (E'a\nB c\n'), ('🍎ß_1 ]-'), (NULL)
> 9 changed
CREATE TABLE pattern (id SERIAL PRIMARY KEY, p TEXT)
INSERT INTO pattern (p) VALUES (''), ('a|ab|abc'), ('(a|ab)(c|bcd)?(d*)'), ('(a*)*'), ('(a*)+'),
  ('(a*?)*b'), ('(a|b)*'), ('(a|aa){0,2}b'), ('(a+){2}'), ('(.*)(\d+)(.*)'), ('(.*?)(\d+)(.*)'),
  ('(?:(.*?)(\d+)(.*)){1,1}'), ('(week|wee)(night|knights)'), ('a.*?b*(.*)$'), ('a*.*?(b+)'),
  ('((a)|(b))+'), ('(x)?a'), ('(a){0}b'), ('\m\w'), ('\w\M'), ('\y'), ('\s*'), ('\W+'), ('^.|.$'),
  ('(?n)^.*$'), ('(?n)[^a]+'), ('(?i)[^a-bö]+'), ('[]-]'), ('[[:upper:][:punct:]]+'), ('[\d\s]'),
  ('(?<=a)b(?!c)'), ('^(?=.*\d)(?=.*[a-z]).{8,}$'), ('***=.'), ('(?x) a b # c'), ('\x61{2,}?'),
  ('^([\w.+-]+)@((?:[a-z-]+\.)+)([a-z]{2,63})$'), ('a{,2}'), ('(a+?)(a*)(?:b|$)'), ('(?:a|ab)c?(.*)')
> 39 changed
SELECT p, s ~ p, s !~* p, regexp_count(s, p), regexp_replace(s, p, '<\&,\1,\2,\3>', 'g'),
  substring(s, p), regexp_instr(s, p, 2, 2, 1), regexp_substr(s, p, 1, 1, 'i', 1),
  regexp_match(s, p)::text, regexp_split_to_array(s, p)::text
  FROM pattern, sample ORDER BY pattern.id, sample.id
> p text | ?column? bool | ?column? bool | regexp_count int4 | regexp_replace text | substring text | regexp_instr int4 | regexp_substr text | regexp_match text | regexp_split_to_array text
> '' | t | f | 1 | <,,,> | '' | 0 | '' | {""} | {""}
> '' | t | f | 5 | <,,,>a<,,,>b<,,,>c<,,,>d<,,,> | '' | 3 | '' | {""} | {a,b,c,d}
> '' | t | f | 8 | <,,,>a<,,,>a<,,,>a<,,,>b<,,,> <,,,>a<,,,>b<,,,> | '' | 3 | '' | {""} | {a,a,a,b," ",a,b}
> '' | t | f | 12 | <,,,>a<,,,>b<,,,>c<,,,>0<,,,>1<,,,>2<,,,>3<,,,>4<,,,>x<,,,>y<,,,>z<,,,> | '' | 3 | '' | {""} | {a,b,c,0,1,2,3,4,x,y,z}
> '' | t | f | 11 | <,,,>w<,,,>e<,,,>e<,,,>k<,,,>n<,,,>i<,,,>g<,,,>h<,,,>t<,,,>s<,,,> | '' | 3 | '' | {""} | {w,e,e,k,n,i,g,h,t,s}
> '' | t | f | 13 | <,,,>J<,,,>o<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>o<,,,>r<,,,>g<,,,> | '' | 3 | '' | {""} | {J,o,.,Ö,@,x,-,y,.,o,r,g}
> '' | t | f | 7 | <,,,>a<,,,>\n<,,,>B<,,,> <,,,>c<,,,>\n<,,,> | '' | 3 | '' | {""} | {a,"\n",B," ",c,"\n"}
> '' | t | f | 8 | <,,,>🍎<,,,>ß<,,,>_<,,,>1<,,,> <,,,>]<,,,>-<,,,> | '' | 3 | '' | {""} | {🍎,ß,_,1," ",],-}
> '' | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> a\|ab\|abc | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> a\|ab\|abc | t | f | 1 | <abc,,,>d | abc | 0 | abc | {abc} | {"",d}
> a\|ab\|abc | t | f | 4 | <a,,,><a,,,><ab,,,> <ab,,,> | a | 5 | a | {a} | {"","",""," ",""}
> a\|ab\|abc | t | f | 1 | <abc,,,>01234xyz | abc | 0 | abc | {abc} | {"",01234xyz}
> a\|ab\|abc | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> a\|ab\|abc | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> a\|ab\|abc | t | f | 1 | <a,,,>\nB c\n | a | 0 | a | {a} | {"","\nB c\n"}
> a\|ab\|abc | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> a\|ab\|abc | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a\|ab)(c\|bcd)?(d*) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a\|ab)(c\|bcd)?(d*) | t | f | 1 | <abcd,ab,c,d> | ab | 0 | ab | {ab,c,d} | {"",""}
> (a\|ab)(c\|bcd)?(d*) | t | f | 4 | <a,a,,><a,a,,><ab,ab,,> <ab,ab,,> | a | 5 | a | {a,NULL,""} | {"","",""," ",""}
> (a\|ab)(c\|bcd)?(d*) | t | f | 1 | <abc,ab,c,>01234xyz | ab | 0 | ab | {ab,c,""} | {"",01234xyz}
> (a\|ab)(c\|bcd)?(d*) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a\|ab)(c\|bcd)?(d*) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a\|ab)(c\|bcd)?(d*) | t | f | 1 | <a,a,,>\nB c\n | a | 0 | a | {a,NULL,""} | {"","\nB c\n"}
> (a\|ab)(c\|bcd)?(d*) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a\|ab)(c\|bcd)?(d*) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a*)* | t | f | 1 | <,,,> | '' | 0 | '' | {""} | {""}
> (a*)* | t | f | 5 | <a,a,,><,,,>b<,,,>c<,,,>d<,,,> | a | 3 | a | {a} | {"",b,c,d}
> (a*)* | t | f | 6 | <aaa,aaa,,><,,,>b<,,,> <a,a,,><,,,>b<,,,> | aaa | 4 | aaa | {aaa} | {"",b," ",b}
> (a*)* | t | f | 12 | <a,a,,><,,,>b<,,,>c<,,,>0<,,,>1<,,,>2<,,,>3<,,,>4<,,,>x<,,,>y<,,,>z<,,,> | a | 3 | a | {a} | {"",b,c,0,1,2,3,4,x,y,z}
> (a*)* | t | f | 11 | <,,,>w<,,,>e<,,,>e<,,,>k<,,,>n<,,,>i<,,,>g<,,,>h<,,,>t<,,,>s<,,,> | '' | 3 | '' | {""} | {w,e,e,k,n,i,g,h,t,s}
> (a*)* | t | f | 13 | <,,,>J<,,,>o<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>o<,,,>r<,,,>g<,,,> | '' | 3 | '' | {""} | {J,o,.,Ö,@,x,-,y,.,o,r,g}
> (a*)* | t | f | 7 | <a,a,,><,,,>\n<,,,>B<,,,> <,,,>c<,,,>\n<,,,> | a | 3 | a | {a} | {"","\n",B," ",c,"\n"}
> (a*)* | t | f | 8 | <,,,>🍎<,,,>ß<,,,>_<,,,>1<,,,> <,,,>]<,,,>-<,,,> | '' | 3 | '' | {""} | {🍎,ß,_,1," ",],-}
> (a*)* | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a*)+ | t | f | 1 | <,,,> | '' | 0 | '' | {""} | {""}
> (a*)+ | t | f | 5 | <a,,,><,,,>b<,,,>c<,,,>d<,,,> | '' | 3 | '' | {""} | {"",b,c,d}
> (a*)+ | t | f | 6 | <aaa,,,><,,,>b<,,,> <a,,,><,,,>b<,,,> | '' | 4 | '' | {""} | {"",b," ",b}
> (a*)+ | t | f | 12 | <a,,,><,,,>b<,,,>c<,,,>0<,,,>1<,,,>2<,,,>3<,,,>4<,,,>x<,,,>y<,,,>z<,,,> | '' | 3 | '' | {""} | {"",b,c,0,1,2,3,4,x,y,z}
> (a*)+ | t | f | 11 | <,,,>w<,,,>e<,,,>e<,,,>k<,,,>n<,,,>i<,,,>g<,,,>h<,,,>t<,,,>s<,,,> | '' | 3 | '' | {""} | {w,e,e,k,n,i,g,h,t,s}
> (a*)+ | t | f | 13 | <,,,>J<,,,>o<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>o<,,,>r<,,,>g<,,,> | '' | 3 | '' | {""} | {J,o,.,Ö,@,x,-,y,.,o,r,g}
> (a*)+ | t | f | 7 | <a,,,><,,,>\n<,,,>B<,,,> <,,,>c<,,,>\n<,,,> | '' | 3 | '' | {""} | {"","\n",B," ",c,"\n"}
> (a*)+ | t | f | 8 | <,,,>🍎<,,,>ß<,,,>_<,,,>1<,,,> <,,,>]<,,,>-<,,,> | '' | 3 | '' | {""} | {🍎,ß,_,1," ",],-}
> (a*)+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a*?)*b | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a*?)*b | t | f | 1 | <ab,a,,>cd | a | 0 | a | {a} | {"",cd}
> (a*?)*b | t | f | 2 | <aaab,a,,> <ab,a,,> | a | 8 | a | {a} | {""," ",""}
> (a*?)*b | t | f | 1 | <ab,a,,>c01234xyz | a | 0 | a | {a} | {"",c01234xyz}
> (a*?)*b | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a*?)*b | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a*?)*b | f | f | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (a*?)*b | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a*?)*b | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a\|b)* | t | f | 1 | <,,,> | NULL | 0 | NULL | {NULL} | {""}
> (a\|b)* | t | f | 4 | <ab,b,,><,,,>c<,,,>d<,,,> | b | 3 | b | {b} | {"",c,d}
> (a\|b)* | t | f | 4 | <aaab,b,,><,,,> <ab,b,,><,,,> | b | 5 | b | {b} | {""," ",""}
> (a\|b)* | t | f | 11 | <ab,b,,><,,,>c<,,,>0<,,,>1<,,,>2<,,,>3<,,,>4<,,,>x<,,,>y<,,,>z<,,,> | b | 3 | b | {b} | {"",c,0,1,2,3,4,x,y,z}
> (a\|b)* | t | f | 11 | <,,,>w<,,,>e<,,,>e<,,,>k<,,,>n<,,,>i<,,,>g<,,,>h<,,,>t<,,,>s<,,,> | NULL | 3 | NULL | {NULL} | {w,e,e,k,n,i,g,h,t,s}
> (a\|b)* | t | f | 13 | <,,,>J<,,,>o<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>o<,,,>r<,,,>g<,,,> | NULL | 3 | NULL | {NULL} | {J,o,.,Ö,@,x,-,y,.,o,r,g}
> (a\|b)* | t | f | 7 | <a,a,,><,,,>\n<,,,>B<,,,> <,,,>c<,,,>\n<,,,> | a | 3 | a | {a} | {"","\n",B," ",c,"\n"}
> (a\|b)* | t | f | 8 | <,,,>🍎<,,,>ß<,,,>_<,,,>1<,,,> <,,,>]<,,,>-<,,,> | NULL | 3 | NULL | {NULL} | {🍎,ß,_,1," ",],-}
> (a\|b)* | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a\|aa){0,2}b | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a\|aa){0,2}b | t | f | 1 | <ab,a,,>cd | a | 0 | a | {a} | {"",cd}
> (a\|aa){0,2}b | t | f | 2 | <aaab,a,,> <ab,a,,> | a | 8 | a | {a} | {""," ",""}
> (a\|aa){0,2}b | t | f | 1 | <ab,a,,>c01234xyz | a | 0 | a | {a} | {"",c01234xyz}
> (a\|aa){0,2}b | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a\|aa){0,2}b | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a\|aa){0,2}b | f | f | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (a\|aa){0,2}b | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a\|aa){0,2}b | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a+){2} | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a+){2} | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (a+){2} | t | f | 1 | <aaa,a,,>b ab | a | 0 | a | {a} | {"","b ab"}
> (a+){2} | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> (a+){2} | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a+){2} | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a+){2} | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (a+){2} | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a+){2} | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (.*)(\\d+)(.*) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (.*)(\\d+)(.*) | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (.*)(\\d+)(.*) | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> (.*)(\\d+)(.*) | t | f | 1 | <abc01234xyz,abc0123,4,xyz> | abc0123 | 0 | abc0123 | {abc0123,4,xyz} | {"",""}
> (.*)(\\d+)(.*) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (.*)(\\d+)(.*) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (.*)(\\d+)(.*) | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (.*)(\\d+)(.*) | t | f | 1 | <🍎ß_1 ]-,🍎ß_,1, ]-> | 🍎ß_ | 0 | 🍎ß_ | {🍎ß_,1," ]-"} | {"",""}
> (.*)(\\d+)(.*) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (.*?)(\\d+)(.*) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (.*?)(\\d+)(.*) | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (.*?)(\\d+)(.*) | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> (.*?)(\\d+)(.*) | t | f | 5 | <abc0,abc,0,><1,,1,><2,,2,><3,,3,><4,,4,>xyz | abc | 6 | abc | {abc,0,""} | {"","","","","",xyz}
> (.*?)(\\d+)(.*) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (.*?)(\\d+)(.*) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (.*?)(\\d+)(.*) | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (.*?)(\\d+)(.*) | t | f | 1 | <🍎ß_1,🍎ß_,1,> ]- | 🍎ß_ | 0 | 🍎ß_ | {🍎ß_,1,""} | {""," ]-"}
> (.*?)(\\d+)(.*) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> (?:(.*?)(\\d+)(.*)){1,1} | t | f | 1 | <abc01234xyz,abc,01234,xyz> | abc | 0 | abc | {abc,01234,xyz} | {"",""}
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (?:(.*?)(\\d+)(.*)){1,1} | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (?:(.*?)(\\d+)(.*)){1,1} | t | f | 1 | <🍎ß_1 ]-,🍎ß_,1, ]-> | 🍎ß_ | 0 | 🍎ß_ | {🍎ß_,1," ]-"} | {"",""}
> (?:(.*?)(\\d+)(.*)){1,1} | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (week\|wee)(night\|knights) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (week\|wee)(night\|knights) | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (week\|wee)(night\|knights) | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> (week\|wee)(night\|knights) | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> (week\|wee)(night\|knights) | t | f | 1 | <weeknights,wee,knights,> | wee | 0 | wee | {wee,knights} | {"",""}
> (week\|wee)(night\|knights) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (week\|wee)(night\|knights) | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (week\|wee)(night\|knights) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (week\|wee)(night\|knights) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> a.*?b*(.*)$ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> a.*?b*(.*)$ | t | f | 1 | <abcd,cd,,> | cd | 0 | cd | {cd} | {"",""}
> a.*?b*(.*)$ | t | f | 1 | <aaab ab,aab ab,,> | aab ab | 0 | aab ab | {"aab ab"} | {"",""}
> a.*?b*(.*)$ | t | f | 1 | <abc01234xyz,c01234xyz,,> | c01234xyz | 0 | c01234xyz | {c01234xyz} | {"",""}
> a.*?b*(.*)$ | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> a.*?b*(.*)$ | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> a.*?b*(.*)$ | t | f | 1 | <a\nB c\n,\nB c\n,,> | \nB c\n | 0 | \nB c\n | {"\nB c\n"} | {"",""}
> a.*?b*(.*)$ | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> a.*?b*(.*)$ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> a*.*?(b+) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> a*.*?(b+) | t | f | 1 | <ab,b,,>cd | b | 0 | b | {b} | {"",cd}
> a*.*?(b+) | t | f | 1 | <aaab ab,b,,> | b | 0 | b | {b} | {"",""}
> a*.*?(b+) | t | f | 1 | <ab,b,,>c01234xyz | b | 0 | b | {b} | {"",c01234xyz}
> a*.*?(b+) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> a*.*?(b+) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> a*.*?(b+) | f | f | 0 | a\nB c\n | NULL | 0 | B | NULL | {"a\nB c\n"}
> a*.*?(b+) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> a*.*?(b+) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> ((a)\|(b))+ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> ((a)\|(b))+ | t | f | 1 | <ab,b,,b>cd | b | 0 | b | {b,NULL,b} | {"",cd}
> ((a)\|(b))+ | t | f | 2 | <aaab,b,,b> <ab,b,,b> | b | 8 | b | {b,NULL,b} | {""," ",""}
> ((a)\|(b))+ | t | f | 1 | <ab,b,,b>c01234xyz | b | 0 | b | {b,NULL,b} | {"",c01234xyz}
> ((a)\|(b))+ | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> ((a)\|(b))+ | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> ((a)\|(b))+ | t | f | 1 | <a,a,a,>\nB c\n | a | 0 | a | {a,a,NULL} | {"","\nB c\n"}
> ((a)\|(b))+ | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> ((a)\|(b))+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (x)?a | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (x)?a | t | f | 1 | <a,,,>bcd | NULL | 0 | NULL | {NULL} | {"",bcd}
> (x)?a | t | f | 4 | <a,,,><a,,,><a,,,>b <a,,,>b | NULL | 4 | NULL | {NULL} | {"","","","b ",b}
> (x)?a | t | f | 1 | <a,,,>bc01234xyz | NULL | 0 | NULL | {NULL} | {"",bc01234xyz}
> (x)?a | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (x)?a | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (x)?a | t | f | 1 | <a,,,>\nB c\n | NULL | 0 | NULL | {NULL} | {"","\nB c\n"}
> (x)?a | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (x)?a | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a){0}b | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a){0}b | t | f | 1 | a<b,,,>cd | NULL | 0 | NULL | {NULL} | {a,cd}
> (a){0}b | t | f | 2 | aaa<b,,,> a<b,,,> | NULL | 8 | NULL | {NULL} | {aaa," a",""}
> (a){0}b | t | f | 1 | a<b,,,>c01234xyz | NULL | 0 | NULL | {NULL} | {a,c01234xyz}
> (a){0}b | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a){0}b | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a){0}b | f | f | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (a){0}b | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a){0}b | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\m\\w | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> \\m\\w | t | f | 1 | <a,,,>bcd | a | 0 | a | {a} | {"",bcd}
> \\m\\w | t | f | 2 | <a,,,>aab <a,,,>b | a | 0 | a | {a} | {"","aab ",b}
> \\m\\w | t | f | 1 | <a,,,>bc01234xyz | a | 0 | a | {a} | {"",bc01234xyz}
> \\m\\w | t | f | 1 | <w,,,>eeknights | w | 0 | w | {w} | {"",eeknights}
> \\m\\w | t | f | 5 | <J,,,>o.<Ö,,,>@<x,,,>-<y,,,>.<o,,,>rg | J | 7 | J | {J} | {"",o.,@,-,.,rg}
> \\m\\w | t | f | 3 | <a,,,>\n<B,,,> <c,,,>\n | a | 6 | a | {a} | {"","\n"," ","\n"}
> \\m\\w | t | f | 1 | 🍎<ß,,,>_1 ]- | ß | 0 | ß | {ß} | {🍎,"_1 ]-"}
> \\m\\w | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\w\\M | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> \\w\\M | t | f | 1 | abc<d,,,> | d | 0 | d | {d} | {abc,""}
> \\w\\M | t | f | 2 | aaa<b,,,> a<b,,,> | b | 8 | b | {b} | {aaa," a",""}
> \\w\\M | t | f | 1 | abc01234xy<z,,,> | z | 0 | z | {z} | {abc01234xy,""}
> \\w\\M | t | f | 1 | weeknight<s,,,> | s | 0 | s | {s} | {weeknight,""}
> \\w\\M | t | f | 5 | J<o,,,>.<Ö,,,>@<x,,,>-<y,,,>.or<g,,,> | o | 5 | o | {o} | {J,.,@,-,.or,""}
> \\w\\M | t | f | 3 | <a,,,>\n<B,,,> <c,,,>\n | a | 6 | a | {a} | {"","\n"," ","\n"}
> \\w\\M | t | f | 1 | 🍎ß_<1,,,> ]- | 1 | 0 | 1 | {1} | {🍎ß_," ]-"}
> \\w\\M | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\y | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> \\y | t | f | 2 | <,,,>abcd<,,,> | '' | 0 | '' | {""} | {abcd}
> \\y | t | f | 4 | <,,,>aaab<,,,> <,,,>ab<,,,> | '' | 6 | '' | {""} | {aaab," ",ab}
> \\y | t | f | 2 | <,,,>abc01234xyz<,,,> | '' | 0 | '' | {""} | {abc01234xyz}
> \\y | t | f | 2 | <,,,>weeknights<,,,> | '' | 0 | '' | {""} | {weeknights}
> \\y | t | f | 10 | <,,,>Jo<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>org<,,,> | '' | 4 | '' | {""} | {Jo,.,Ö,@,x,-,y,.,org}
> \\y | t | f | 6 | <,,,>a<,,,>\n<,,,>B<,,,> <,,,>c<,,,>\n | '' | 3 | '' | {""} | {a,"\n",B," ",c,"\n"}
> \\y | t | f | 2 | 🍎<,,,>ß_1<,,,> ]- | '' | 5 | '' | {""} | {🍎,ß_1," ]-"}
> \\y | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\s* | t | f | 1 | <,,,> | '' | 0 | '' | {""} | {""}
> \\s* | t | f | 5 | <,,,>a<,,,>b<,,,>c<,,,>d<,,,> | '' | 3 | '' | {""} | {a,b,c,d}
> \\s* | t | f | 8 | <,,,>a<,,,>a<,,,>a<,,,>b< ,,,><,,,>a<,,,>b<,,,> | '' | 3 | '' | {""} | {a,a,a,b,a,b}
> \\s* | t | f | 12 | <,,,>a<,,,>b<,,,>c<,,,>0<,,,>1<,,,>2<,,,>3<,,,>4<,,,>x<,,,>y<,,,>z<,,,> | '' | 3 | '' | {""} | {a,b,c,0,1,2,3,4,x,y,z}
> \\s* | t | f | 11 | <,,,>w<,,,>e<,,,>e<,,,>k<,,,>n<,,,>i<,,,>g<,,,>h<,,,>t<,,,>s<,,,> | '' | 3 | '' | {""} | {w,e,e,k,n,i,g,h,t,s}
> \\s* | t | f | 13 | <,,,>J<,,,>o<,,,>.<,,,>Ö<,,,>@<,,,>x<,,,>-<,,,>y<,,,>.<,,,>o<,,,>r<,,,>g<,,,> | '' | 3 | '' | {""} | {J,o,.,Ö,@,x,-,y,.,o,r,g}
> \\s* | t | f | 7 | <,,,>a<\n,,,><,,,>B< ,,,><,,,>c<\n,,,><,,,> | '' | 3 | '' | {""} | {a,B,c,""}
> \\s* | t | f | 8 | <,,,>🍎<,,,>ß<,,,>_<,,,>1< ,,,><,,,>]<,,,>-<,,,> | '' | 3 | '' | {""} | {🍎,ß,_,1,],-}
> \\s* | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\W+ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> \\W+ | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> \\W+ | t | f | 1 | aaab< ,,,>ab | ' ' | 0 | ' ' | {" "} | {aaab,ab}
> \\W+ | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> \\W+ | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> \\W+ | t | f | 4 | Jo<.,,,>Ö<@,,,>x<-,,,>y<.,,,>org | . | 6 | . | {.} | {Jo,Ö,x,y,org}
> \\W+ | t | f | 3 | a<\n,,,>B< ,,,>c<\n,,,> | \n | 5 | \n | {"\n"} | {a,B,c,""}
> \\W+ | t | f | 2 | <🍎,,,>ß_1< ]-,,,> | 🍎 | 0 | 🍎 | {🍎} | {"",ß_1,""}
> \\W+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> ^.\|.$ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> ^.\|.$ | t | f | 2 | <a,,,>bc<d,,,> | a | 0 | a | {a} | {"",bc,""}
> ^.\|.$ | t | f | 2 | <a,,,>aab a<b,,,> | a | 0 | a | {a} | {"","aab a",""}
> ^.\|.$ | t | f | 2 | <a,,,>bc01234xy<z,,,> | a | 0 | a | {a} | {"",bc01234xy,""}
> ^.\|.$ | t | f | 2 | <w,,,>eeknight<s,,,> | w | 0 | w | {w} | {"",eeknight,""}
> ^.\|.$ | t | f | 2 | <J,,,>o.Ö@x-y.or<g,,,> | J | 0 | J | {J} | {"",o.Ö@x-y.or,""}
> ^.\|.$ | t | f | 2 | <a,,,>\nB c<\n,,,> | a | 0 | a | {a} | {"","\nB c",""}
> ^.\|.$ | t | f | 2 | <🍎,,,>ß_1 ]<-,,,> | 🍎 | 0 | 🍎 | {🍎} | {"","ß_1 ]",""}
> ^.\|.$ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?n)^.*$ | t | f | 1 | <,,,> | '' | 0 | '' | {""} | {""}
> (?n)^.*$ | t | f | 1 | <abcd,,,> | abcd | 0 | abcd | {abcd} | {"",""}
> (?n)^.*$ | t | f | 1 | <aaab ab,,,> | aaab ab | 0 | aaab ab | {"aaab ab"} | {"",""}
> (?n)^.*$ | t | f | 1 | <abc01234xyz,,,> | abc01234xyz | 0 | abc01234xyz | {abc01234xyz} | {"",""}
> (?n)^.*$ | t | f | 1 | <weeknights,,,> | weeknights | 0 | weeknights | {weeknights} | {"",""}
> (?n)^.*$ | t | f | 1 | <Jo.Ö@x-y.org,,,> | Jo.Ö@x-y.org | 0 | Jo.Ö@x-y.org | {Jo.Ö@x-y.org} | {"",""}
> (?n)^.*$ | t | f | 3 | <a,,,>\n<B c,,,>\n<,,,> | a | 7 | a | {a} | {"","\n","\n"}
> (?n)^.*$ | t | f | 1 | <🍎ß_1 ]-,,,> | 🍎ß_1 ]- | 0 | 🍎ß_1 ]- | {"🍎ß_1 ]-"} | {"",""}
> (?n)^.*$ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?n)[^a]+ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?n)[^a]+ | t | f | 1 | a<bcd,,,> | bcd | 0 | bcd | {bcd} | {a,""}
> (?n)[^a]+ | t | f | 2 | aaa<b ,,,>a<b,,,> | 'b ' | 8 | 'b ' | {"b "} | {aaa,a,""}
> (?n)[^a]+ | t | f | 1 | a<bc01234xyz,,,> | bc01234xyz | 0 | bc01234xyz | {bc01234xyz} | {a,""}
> (?n)[^a]+ | t | f | 1 | <weeknights,,,> | weeknights | 0 | weeknights | {weeknights} | {"",""}
> (?n)[^a]+ | t | f | 1 | <Jo.Ö@x-y.org,,,> | Jo.Ö@x-y.org | 0 | Jo.Ö@x-y.org | {Jo.Ö@x-y.org} | {"",""}
> (?n)[^a]+ | t | f | 1 | a\n<B c,,,>\n | B c | 0 | B c | {"B c"} | {"a\n","\n"}
> (?n)[^a]+ | t | f | 1 | <🍎ß_1 ]-,,,> | 🍎ß_1 ]- | 0 | 🍎ß_1 ]- | {"🍎ß_1 ]-"} | {"",""}
> (?n)[^a]+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?i)[^a-bö]+ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?i)[^a-bö]+ | t | f | 1 | ab<cd,,,> | cd | 0 | cd | {cd} | {ab,""}
> (?i)[^a-bö]+ | t | f | 1 | aaab< ,,,>ab | ' ' | 0 | ' ' | {" "} | {aaab,ab}
> (?i)[^a-bö]+ | t | f | 1 | ab<c01234xyz,,,> | c01234xyz | 0 | c01234xyz | {c01234xyz} | {ab,""}
> (?i)[^a-bö]+ | t | f | 1 | <weeknights,,,> | weeknights | 0 | weeknights | {weeknights} | {"",""}
> (?i)[^a-bö]+ | t | f | 2 | <Jo.,,,>Ö<@x-y.org,,,> | Jo. | 13 | Jo. | {Jo.} | {"",Ö,""}
> (?i)[^a-bö]+ | t | f | 2 | a<\n,,,>B< c\n,,,> | \n | 7 | \n | {"\n"} | {a,B,""}
> (?i)[^a-bö]+ | t | f | 1 | <🍎ß_1 ]-,,,> | 🍎ß_1 ]- | 0 | 🍎ß_1 ]- | {"🍎ß_1 ]-"} | {"",""}
> (?i)[^a-bö]+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> []-] | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> []-] | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> []-] | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> []-] | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> []-] | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> []-] | t | f | 1 | Jo.Ö@x<-,,,>y.org | - | 0 | - | {-} | {Jo.Ö@x,y.org}
> []-] | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> []-] | t | f | 2 | 🍎ß_1 <],,,><-,,,> | ] | 8 | ] | {]} | {"🍎ß_1 ","",""}
> []-] | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> [[:upper:][:punct:]]+ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> [[:upper:][:punct:]]+ | f | f | 0 | abcd | NULL | 0 | abcd | NULL | {abcd}
> [[:upper:][:punct:]]+ | f | f | 0 | aaab ab | NULL | 0 | aaab | NULL | {"aaab ab"}
> [[:upper:][:punct:]]+ | f | f | 0 | abc01234xyz | NULL | 0 | abc | NULL | {abc01234xyz}
> [[:upper:][:punct:]]+ | f | f | 0 | weeknights | NULL | 0 | weeknights | NULL | {weeknights}
> [[:upper:][:punct:]]+ | t | f | 4 | <J,,,>o<.Ö@,,,>x<-,,,>y<.,,,>org | J | 8 | Jo.Ö@x-y.org | {J} | {"",o,x,y,org}
> [[:upper:][:punct:]]+ | t | f | 1 | a\n<B,,,> c\n | B | 0 | a | {B} | {"a\n"," c\n"}
> [[:upper:][:punct:]]+ | t | f | 3 | <🍎,,,>ß<_,,,>1 <]-,,,> | 🍎 | 8 | 🍎ß_ | {🍎} | {"",ß,"1 ",""}
> [[:upper:][:punct:]]+ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> [\\d\\s] | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> [\\d\\s] | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> [\\d\\s] | t | f | 1 | aaab< ,,,>ab | ' ' | 0 | ' ' | {" "} | {aaab,ab}
> [\\d\\s] | t | f | 5 | abc<0,,,><1,,,><2,,,><3,,,><4,,,>xyz | 0 | 6 | 0 | {0} | {abc,"","","","",xyz}
> [\\d\\s] | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> [\\d\\s] | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> [\\d\\s] | t | f | 3 | a<\n,,,>B< ,,,>c<\n,,,> | \n | 5 | \n | {"\n"} | {a,B,c,""}
> [\\d\\s] | t | f | 2 | 🍎ß_<1,,,>< ,,,>]- | 1 | 6 | 1 | {1} | {🍎ß_,"",]-}
> [\\d\\s] | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?<=a)b(?!c) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?<=a)b(?!c) | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> (?<=a)b(?!c) | t | f | 2 | aaa<b,,,> a<b,,,> | b | 8 | b | {b} | {aaa," a",""}
> (?<=a)b(?!c) | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> (?<=a)b(?!c) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (?<=a)b(?!c) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (?<=a)b(?!c) | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (?<=a)b(?!c) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (?<=a)b(?!c) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | t | f | 1 | <abc01234xyz,,,> | abc01234xyz | 0 | abc01234xyz | {abc01234xyz} | {"",""}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> ^(?=.*\\d)(?=.*[a-z]).{8,}$ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> ***=. | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> ***=. | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> ***=. | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> ***=. | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> ***=. | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> ***=. | t | f | 2 | Jo<.,,,>Ö@x-y<.,,,>org | . | 10 | . | {.} | {Jo,Ö@x-y,org}
> ***=. | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> ***=. | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> ***=. | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?x) a b # c | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?x) a b # c | t | f | 1 | <ab,,,>cd | ab | 0 | ab | {ab} | {"",cd}
> (?x) a b # c | t | f | 2 | aa<ab,,,> <ab,,,> | ab | 8 | ab | {ab} | {aa," ",""}
> (?x) a b # c | t | f | 1 | <ab,,,>c01234xyz | ab | 0 | ab | {ab} | {"",c01234xyz}
> (?x) a b # c | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (?x) a b # c | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (?x) a b # c | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (?x) a b # c | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (?x) a b # c | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> \\x61{2,}? | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> \\x61{2,}? | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> \\x61{2,}? | t | f | 1 | <aa,,,>ab ab | aa | 0 | aa | {aa} | {"","ab ab"}
> \\x61{2,}? | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> \\x61{2,}? | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> \\x61{2,}? | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> \\x61{2,}? | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> \\x61{2,}? | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> \\x61{2,}? | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | t | f | 1 | <Jo.Ö@x-y.org,Jo.Ö,x-y.,org> | Jo.Ö | 0 | Jo.Ö | {Jo.Ö,x-y.,org} | {"",""}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> ^([\\w.+-]+)@((?:[a-z-]+\\.)+)([a-z]{2,63})$ | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> a{,2} | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> a{,2} | f | t | 0 | abcd | NULL | 0 | NULL | NULL | {abcd}
> a{,2} | f | t | 0 | aaab ab | NULL | 0 | NULL | NULL | {"aaab ab"}
> a{,2} | f | t | 0 | abc01234xyz | NULL | 0 | NULL | NULL | {abc01234xyz}
> a{,2} | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> a{,2} | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> a{,2} | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> a{,2} | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> a{,2} | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (a+?)(a*)(?:b\|$) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (a+?)(a*)(?:b\|$) | t | f | 1 | <ab,a,,>cd | a | 0 | a | {a,""} | {"",cd}
> (a+?)(a*)(?:b\|$) | t | f | 2 | <aaab,a,aa,> <ab,a,,> | a | 8 | a | {a,aa} | {""," ",""}
> (a+?)(a*)(?:b\|$) | t | f | 1 | <ab,a,,>c01234xyz | a | 0 | a | {a,""} | {"",c01234xyz}
> (a+?)(a*)(?:b\|$) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (a+?)(a*)(?:b\|$) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (a+?)(a*)(?:b\|$) | f | t | 0 | a\nB c\n | NULL | 0 | NULL | NULL | {"a\nB c\n"}
> (a+?)(a*)(?:b\|$) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (a+?)(a*)(?:b\|$) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
> (?:a\|ab)c?(.*) | f | t | 0 | '' | NULL | 0 | NULL | NULL | {""}
> (?:a\|ab)c?(.*) | t | f | 1 | <abcd,d,,> | d | 0 | d | {d} | {"",""}
> (?:a\|ab)c?(.*) | t | f | 1 | <aaab ab,aab ab,,> | aab ab | 0 | aab ab | {"aab ab"} | {"",""}
> (?:a\|ab)c?(.*) | t | f | 1 | <abc01234xyz,01234xyz,,> | 01234xyz | 0 | 01234xyz | {01234xyz} | {"",""}
> (?:a\|ab)c?(.*) | f | t | 0 | weeknights | NULL | 0 | NULL | NULL | {weeknights}
> (?:a\|ab)c?(.*) | f | t | 0 | Jo.Ö@x-y.org | NULL | 0 | NULL | NULL | {Jo.Ö@x-y.org}
> (?:a\|ab)c?(.*) | t | f | 1 | <a\nB c\n,\nB c\n,,> | \nB c\n | 0 | \nB c\n | {"\nB c\n"} | {"",""}
> (?:a\|ab)c?(.*) | f | t | 0 | 🍎ß_1 ]- | NULL | 0 | NULL | NULL | {"🍎ß_1 ]-"}
> (?:a\|ab)c?(.*) | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL | NULL
SELECT regexp_replace('aaaa', 'a', '\\\x'), regexp_replace('aaaa', 'a', 'b', 2),
  regexp_replace('aaaa', 'A', 'b', 2, 2, 'i'), regexp_replace('aaaa', 'a', 'b', 9, 0)
> regexp_replace text | regexp_replace text | regexp_replace text | regexp_replace text
> \\\\xaaa | abaa | aaba | aaaa
SELECT s SIMILAR TO '(a|w)%', s NOT SIMILAR TO '_b[c%]d', s SIMILAR TO '%#_%' ESCAPE '#',
  s SIMILAR TO '[[:alpha:]]+.%', substring(s FROM '[0-9]+'), substring(s FROM '%#"b_#"%' FOR '#')
  FROM sample ORDER BY id
> ?column? bool | ?column? bool | ?column? bool | ?column? bool | substring text | substring text
> f | t | f | f | NULL | NULL
> t | f | f | f | NULL | bc
> t | t | f | f | NULL | 'b '
> t | t | f | f | 01234 | bc
> t | t | f | f | NULL | NULL
> f | t | f | t | NULL | NULL
> t | t | f | f | NULL | NULL
> f | t | t | f | 1 | NULL
> NULL | NULL | NULL | NULL | NULL | NULL
SELECT m[1], m[2] FROM regexp_matches('a1 b2', '(\w)(\d)', 'g') AS m
> m text | m text
> a | 1
> b | 2
SELECT regexp_split_to_table('a, b,c', ',\s*')
> regexp_split_to_table text
> a
> b
> c
SELECT repeat('a', 5000) ~ '^(a+)+b'
> ?column? bool
> f
fails 2201B: SELECT 'a' ~ '('
fails 2201B: SELECT 'a' ~ 'a**'
fails 2201B: SELECT 'a' ~ '[b-a]'
fails 2201B: SELECT 'a' ~ '\p{L}'
fails 22023: SELECT regexp_like('a', 'a', 'g')
fails 42883: SELECT id ~ '1' FROM sample
refused 2201B: SELECT 'a' ~ '((a{255}){255}){255}'
refused 0AL01: SELECT 'aa' ~ '(a)\1'

-- Definitions
CREATE TABLE person (id INTEGER PRIMARY KEY,
  email TEXT CHECK (email = lower(email)) CHECK (email ~* '^[^@]+@[^@]+$'),
  code VARCHAR(5) CHECK (code = upper(btrim(code))),
  host TEXT GENERATED ALWAYS AS (split_part(email, '@', 2)) STORED)
CREATE UNIQUE INDEX person_code ON person (upper(btrim(code))) WHERE code !~ '^X'
INSERT INTO person (id, email, code) VALUES (1, 'ö@b', 'AB') RETURNING host
> host text
> b
fails 23514: INSERT INTO person (id, email) VALUES (2, 'Ö@b')
fails 23514: INSERT INTO person (id, email) VALUES (2, 'b')
fails 23505: INSERT INTO person (id, code) VALUES (2, 'AB')
ALTER TABLE person ADD CONSTRAINT letters CHECK ((code)::text ~ '^[A-Z]+$'::text)
ALTER TABLE person ADD COLUMN color CHAR(7) DEFAULT '#fff' CHECK (color ~ '^#[a-f]{3} *$')
ALTER TABLE person ALTER COLUMN code TYPE TEXT
ALTER TABLE person RENAME COLUMN code TO sign
fails 23514: UPDATE person SET sign = 'A1'
SELECT color ~ 'f$', color SIMILAR TO '#fff', regexp_like(color, 'f$') FROM person
> ?column? bool | ?column? bool | regexp_like bool
> f | f | t
