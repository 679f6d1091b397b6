-- Changes no table. From now on, the bytes of attachments can be in a bucket, so earlier releases must not start.
SELECT 1;
